package dev.casty.runtime.durable.format;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The time of a journal entry and the message that caused it, which only an actor's history displays.
 *
 * <p>The stamp follows the entry as the map {@code {"@edits": {"@": stamp, "@": ""}}}. Recovery skips it, because it
 * uses the last value of a repeated signature key, and an empty one means that there is none.
 *
 * @param message the simple name of the message's class; empty outside a handler
 */
public record EntryStamp(long millis, String message) {
    /** Identifies the start of a stamp, up to the length of its string. */
    private static final byte[] HEAD = {
        (byte) 0x81, (byte) 0xa6, '@', 'e', 'd', 'i', 't', 's', (byte) 0x82, (byte) 0xa1, '@', (byte) 0xd9
    };

    private static final byte[] TAIL = {(byte) 0xa1, '@', (byte) 0xa0};
    /** The time is written with seven bits per character, so that the string is valid UTF-8. */
    private static final int TIME_CHARS = 6;

    private static final int BITS = 7;
    private static final int MAX_NAME_BYTES = 64;
    private static final int MIN_BYTES = HEAD.length + 1 + TIME_CHARS + TAIL.length;
    public static final int MAX_BYTES = MIN_BYTES + MAX_NAME_BYTES;

    /** Returns a copy of a payload that ends with this stamp. An overlong name is left out. */
    public byte[] appendTo(byte[] payload) {
        var name = message.getBytes(StandardCharsets.UTF_8);
        int length = name.length > MAX_NAME_BYTES ? 0 : name.length;
        var out = ByteBuffer.allocate(payload.length + MIN_BYTES + length);
        out.put(payload).put(HEAD).put((byte) (TIME_CHARS + length));
        for (int digit = TIME_CHARS - 1; digit >= 0; digit--) {
            out.put((byte) (millis >> (BITS * digit) & Byte.MAX_VALUE));
        }
        return out.put(name, 0, length).put(TAIL).array();
    }

    /** Returns the length of the stamp with which a payload ends, or 0. */
    public static int lengthIn(byte[] payload) {
        var stamp = of(payload);
        return stamp == null ? 0 : MIN_BYTES + stamp.message.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Returns the stamp with which a payload ends, or null. */
    public static @Nullable EntryStamp of(byte[] payload) {
        for (int length = 0; length <= Math.min(MAX_NAME_BYTES, payload.length - MIN_BYTES); length++) {
            int start = payload.length - MIN_BYTES - length;
            int at = start + HEAD.length;
            if (payload[at] == TIME_CHARS + length && Arrays.equals(payload, start, at, HEAD, 0, HEAD.length)) {
                long millis = 0;
                for (int digit = 0; digit < TIME_CHARS; digit++) {
                    millis = millis << BITS | (payload[++at] & Byte.MAX_VALUE);
                }
                return new EntryStamp(millis, new String(payload, at + 1, length, StandardCharsets.UTF_8));
            }
        }
        return null;
    }
}
