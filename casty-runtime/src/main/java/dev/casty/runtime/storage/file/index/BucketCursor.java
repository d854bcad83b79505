package dev.casty.runtime.storage.file.index;

import dev.casty.journal.WakeTime;
import dev.casty.runtime.storage.file.index.ColdKeys.Packed;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Iterates over the keys packed into one bucket of {@link ColdKeys}. Each consists of the name's length, the
 * remainder's length with a flag for the wake time, the name, the optional wake time, and the value.
 */
final class BucketCursor {
    private final byte[] bytes;
    private final ByteBuffer in;
    private int start;
    private int name;
    private int rest;
    private int end;
    private boolean hasWakeTime;

    BucketCursor(byte[] bytes, int length) {
        this.bytes = bytes;
        in = ByteBuffer.wrap(bytes, 0, length);
    }

    /** Writes a key in the layout that the cursor reads. */
    static void put(ByteBuffer out, byte[] name, Packed packed) {
        boolean hasWakeTime = packed.wakeMillis() != WakeTime.NEVER;
        int rest = packed.value().length + (hasWakeTime ? varintBytes(packed.wakeMillis()) : 0);
        putVarint(out, name.length);
        putVarint(out, 2L * rest + (hasWakeTime ? 1 : 0));
        out.put(name);
        if (hasWakeTime) {
            putVarint(out, packed.wakeMillis());
        }
        out.put(packed.value());
    }

    /** Advances to the next key. Returns false at the end. */
    boolean next() {
        if (end == in.limit()) {
            return false;
        }
        start = end;
        in.position(start);
        int nameLength = (int) readVarint(in);
        int length = (int) readVarint(in);
        name = in.position();
        rest = name + nameLength;
        end = rest + (length >>> 1);
        hasWakeTime = (length & 1) != 0;
        return true;
    }

    /** Returns the offset of the current key. */
    int start() {
        return start;
    }

    /** Returns the offset just after the current key. */
    int end() {
        return end;
    }

    boolean hasName(byte[] other) {
        return rest - name == other.length && Arrays.equals(bytes, name, rest, other, 0, other.length);
    }

    String key() {
        return new String(bytes, name, rest - name, StandardCharsets.UTF_8);
    }

    long hash() {
        return ColdKeys.hash(bytes, name, rest - name);
    }

    long wakeMillis() {
        return hasWakeTime ? readVarint(in.position(rest)) : WakeTime.NEVER;
    }

    Packed packed() {
        in.position(rest);
        long wakeMillis = hasWakeTime ? readVarint(in) : WakeTime.NEVER;
        return new Packed(Arrays.copyOfRange(bytes, in.position(), end), wakeMillis);
    }

    // ---- Variable-length integers

    /** Writes seven bits per byte, so small numbers are short and negative ones are the longest. */
    static void putVarint(ByteBuffer out, long number) {
        long remaining = number;
        for (; (remaining & ~Byte.MAX_VALUE) != 0; remaining >>>= Byte.SIZE - 1) {
            out.put((byte) (remaining | Byte.MIN_VALUE));
        }
        out.put((byte) remaining);
    }

    private static int varintBytes(long number) {
        return (Long.SIZE - Long.numberOfLeadingZeros(number | 1) + Byte.SIZE - 2) / (Byte.SIZE - 1);
    }

    static long readVarint(ByteBuffer in) {
        long number = 0;
        int shift = 0;
        byte next = in.get();
        for (; next < 0; next = in.get()) {
            number |= (long) (next & Byte.MAX_VALUE) << shift;
            shift += Byte.SIZE - 1;
        }
        return number | (long) next << shift;
    }
}
