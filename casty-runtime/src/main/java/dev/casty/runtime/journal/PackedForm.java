package dev.casty.runtime.journal;

import dev.casty.journal.Entry;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a {@link KnownKey} as compact bytes for the cold part of the index, and decodes it. The common case, one
 * entry in one record, has a short form of about eight bytes. Not thread-safe.
 */
final class PackedForm {
    private static final List<Entry.Kind> KINDS = List.of(Entry.Kind.values());

    /**
     * The low bits of the first varint select the form. In the short form they hold the entry's kind, and the high bits
     * its sequence number.
     */
    private static final int FORM_BITS = 3;

    private static final int SEVERAL = 3;
    /** The long form of a key that is recreated or has a sequence offset. */
    private static final int SEVERAL_AHEAD = 4;

    /** The short form packs offset and length into one varint. Only segments of old journals need more bits. */
    private static final int OFFSET_BITS = 24;

    private static final int MAX_ENTRY_BYTES = 48;

    private ByteBuffer out = ByteBuffer.allocate(1024);

    /** Encodes a key that has only this entry. */
    byte[] write(Position only) {
        out.clear();
        if (hasShortForm(only)) {
            putSingle(only);
        } else {
            putNumber(SEVERAL);
            putNumber(only.sequence());
            put(only, only.sequence());
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    byte[] write(KnownKey of) {
        var reborn = of instanceof RebornKey other ? other : null;
        boolean isPlain = reborn == null && of.ahead == 0;
        if (isPlain && of.entries.size() == 1) {
            return write(of.entries.getFirst());
        }
        int most = (of.entries.size() + 1) * MAX_ENTRY_BYTES;
        out = out.capacity() < most ? ByteBuffer.allocate(most) : out.clear();
        putNumber(isPlain ? SEVERAL : SEVERAL_AHEAD);
        putNumber(of.sequence());
        if (!isPlain) {
            putNumber(of.ahead);
            putNumber(reborn == null ? 0 : 2 * reborn.birth + (reborn.begun ? 1 : 0));
        }
        of.entries.forEach(each -> put(each, of.sequence()));
        return Arrays.copyOf(out.array(), out.position());
    }

    private static boolean hasShortForm(Position only) {
        return only.isWholeEntry()
                && only.offset() < 1 << OFFSET_BITS
                && only.sequence() < Long.MAX_VALUE >>> FORM_BITS;
    }

    private void putSingle(Position only) {
        putNumber(only.sequence() << FORM_BITS | KINDS.indexOf(only.kind()));
        putNumber(only.segment());
        putNumber((long) only.length() << OFFSET_BITS | only.offset());
    }

    private void put(Position each, long last) {
        int kind = KINDS.indexOf(each.kind()) << 2;
        out.put((byte) (kind | (each.isLast() ? 2 : 0) | (each.piece() > 0 ? 1 : 0)));
        putNumber(last - each.sequence());
        putNumber(each.segment());
        putNumber(each.offset());
        putNumber(each.length());
        if (each.piece() > 0) {
            putNumber(each.piece());
        }
    }

    private void putNumber(long number) {
        PackedCursor.putNumber(out, number);
    }

    /** Decodes the short form. Returns null if the key is in a long form. */
    static @Nullable Position single(byte[] bytes) {
        return (bytes[0] & (1 << FORM_BITS) - 1) < SEVERAL ? single(ByteBuffer.wrap(bytes)) : null;
    }

    private static Position single(ByteBuffer in) {
        long first = PackedCursor.number(in);
        long segment = PackedCursor.number(in);
        long place = PackedCursor.number(in);
        int offset = (int) place & (1 << OFFSET_BITS) - 1;
        var kind = KINDS.get((int) first & (1 << FORM_BITS) - 1);
        return new Position(segment, offset, (int) (place >>> OFFSET_BITS), kind, first >>> FORM_BITS, 0, true);
    }

    static KnownKey read(String key, byte[] bytes) {
        var single = single(bytes);
        if (single != null) {
            var of = new KnownKey(key);
            of.reserve(single.sequence());
            of.add(0, single);
            return of;
        }
        var in = ByteBuffer.wrap(bytes);
        boolean isPlain = PackedCursor.number(in) == SEVERAL;
        long last = PackedCursor.number(in);
        var of = isPlain ? new KnownKey(key) : readAhead(key, in);
        of.reserve(last);
        while (in.hasRemaining()) {
            of.add(of.entries.size(), position(in, last));
        }
        return of;
    }

    private static KnownKey readAhead(String key, ByteBuffer in) {
        long ahead = PackedCursor.number(in);
        long birth = PackedCursor.number(in);
        var of = birth == 0 ? new KnownKey(key) : new RebornKey(key, (birth >>> 1) - 1);
        if (of instanceof RebornKey reborn) {
            reborn.begun = (birth & 1) != 0;
        }
        of.ahead = ahead;
        return of;
    }

    private static Position position(ByteBuffer in, long last) {
        int marks = in.get();
        long sequence = last - PackedCursor.number(in);
        long segment = PackedCursor.number(in);
        int offset = (int) PackedCursor.number(in);
        int length = (int) PackedCursor.number(in);
        int piece = (marks & 1) == 0 ? 0 : (int) PackedCursor.number(in);
        return new Position(segment, offset, length, KINDS.get(marks >> 2), sequence, piece, (marks & 2) != 0);
    }
}
