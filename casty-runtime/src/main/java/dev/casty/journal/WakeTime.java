package dev.casty.journal;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Reads and writes an entry's wake time: the time at which its actor must be reactivated even if it receives no
 * message, for example because a reminder is due. The wake time is an optional {@value #BYTES}-byte prefix of the
 * payload. Only the last entry of a key counts; if it has no wake time, the actor stays inactive until it receives a
 * message.
 *
 * <p>All times are wall-clock times in epoch milliseconds.
 *
 * @since 0.1.0
 */
public final class WakeTime {
    /** The wake time of an actor that doesn't need to be reactivated. */
    public static final long NEVER = Long.MAX_VALUE;

    /** The marker that the prefix contains in place of the actor's class name. It is part of the storage format. */
    public static final String AUTHOR = "(Casty with reminders)";

    /**
     * The constant part of the prefix: a MessagePack map with {@link #AUTHOR} under {@code @type}, and an empty key
     * that the time follows.
     */
    private static final byte[] BEGINNING = beginning();

    /** The length of the prefix in bytes. */
    public static final int BYTES = 40;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final long FIRST = (long) LONG.get(BEGINNING, 0);
    private static final long SECOND = (long) LONG.get(BEGINNING, Long.BYTES);

    private WakeTime() {}

    private static byte[] beginning() {
        var author = AUTHOR.getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(BYTES - Long.BYTES)
                .put((byte) 0x82)
                .put((byte) (0xa0 + "@type".length()))
                .put("@type".getBytes(StandardCharsets.US_ASCII))
                .put((byte) (0xa0 + author.length))
                .put(author)
                .put((byte) 0xa0)
                .put((byte) 0xcf)
                .array();
    }

    /** Returns whether a payload starts with a wake time. */
    public static boolean isIn(byte[] payload) {
        return payload.length >= BYTES
                && (long) LONG.get(payload, 0) == FIRST
                && (long) LONG.get(payload, Long.BYTES) == SECOND;
    }

    /** Like {@link #isIn(byte[])}, for the buffer's remaining bytes. Does not change the buffer's position. */
    public static boolean isIn(ByteBuffer payload) {
        int at = payload.position();
        return payload.remaining() >= BYTES
                && payload.getLong(at) == FIRST
                && payload.getLong(at + Long.BYTES) == SECOND;
    }

    /** Returns the payload's wake time, or {@link #NEVER} if it has none. */
    public static long of(byte[] payload) {
        return isIn(payload) ? (long) LONG.get(payload, BYTES - Long.BYTES) : NEVER;
    }

    /** Like {@link #of(byte[])}, for the buffer's remaining bytes. Does not change the buffer's position. */
    public static long of(ByteBuffer payload) {
        return isIn(payload) ? payload.getLong(payload.position() + BYTES - Long.BYTES) : NEVER;
    }

    /** Returns a copy of the payload with this wake time, which replaces any existing one. */
    public static byte[] put(long wakeMillis, byte[] payload) {
        int start = isIn(payload) ? BYTES : 0;
        return ByteBuffer.allocate(BYTES + payload.length - start)
                .put(BEGINNING)
                .putLong(wakeMillis)
                .put(payload, start, payload.length - start)
                .array();
    }

    /** Concatenates payloads into the payload of a single entry, which has the wake time of the last one. */
    public static byte[] join(List<byte[]> payloads) {
        var all = ByteBuffer.allocate(
                payloads.stream().mapToInt(each -> each.length).sum());
        payloads.forEach(all::put);
        return payloads.stream().anyMatch(WakeTime::isIn) ? put(of(payloads.getLast()), all.array()) : all.array();
    }
}
