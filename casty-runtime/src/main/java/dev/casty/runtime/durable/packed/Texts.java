package dev.casty.runtime.durable.packed;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Converts strings to their shortest form without loss, so that two strings are equal exactly if their bytes are. */
final class Texts {
    // The first byte of any text but the empty one.
    private static final byte LATIN_1 = 0;
    private static final byte UTF_16 = 1;
    private static final byte CANONICAL_UUID = 2;

    private static final int UUID_LENGTH = 36;
    private static final byte[] EMPTY = {};

    private Texts() {}

    static byte[] encode(String text) {
        if (text.isEmpty()) {
            return EMPTY;
        } else if (isCanonicalUuid(text)) {
            var uuid = UUID.fromString(text);
            return ByteBuffer.allocate(1 + 2 * Long.BYTES)
                    .put(CANONICAL_UUID)
                    .putLong(uuid.getMostSignificantBits())
                    .putLong(uuid.getLeastSignificantBits())
                    .array();
        }
        var bytes = new byte[1 + text.length()];
        bytes[0] = LATIN_1;
        for (int at = 0; at < text.length(); at++) {
            if (text.charAt(at) > 0xff) {
                return encodeChars(text);
            }
            bytes[1 + at] = (byte) text.charAt(at);
        }
        return bytes;
    }

    /** A charset would replace an unpaired surrogate. */
    private static byte[] encodeChars(String text) {
        var bytes = ByteBuffer.allocate(1 + Character.BYTES * text.length()).put(UTF_16);
        bytes.asCharBuffer().put(text);
        return bytes.array();
    }

    /** Whether {@link UUID#toString} would return this text. */
    private static boolean isCanonicalUuid(String text) {
        if (text.length() != UUID_LENGTH) {
            return false;
        }
        for (int at = 0; at < UUID_LENGTH; at++) {
            char each = text.charAt(at);
            boolean isDigit = (each >= '0' && each <= '9') || (each >= 'a' && each <= 'f');
            boolean isSeparator = at == 8 || at == 13 || at == 18 || at == 23;
            if (isSeparator ? each != '-' : !isDigit) {
                return false;
            }
        }
        return true;
    }

    static String decode(byte[] bytes) {
        if (bytes.length == 0) {
            return "";
        }
        var in = ByteBuffer.wrap(bytes, 1, bytes.length - 1);
        return switch (bytes[0]) {
            case CANONICAL_UUID -> new UUID(in.getLong(), in.getLong()).toString();
            case UTF_16 -> in.asCharBuffer().toString();
            default -> new String(bytes, 1, bytes.length - 1, StandardCharsets.ISO_8859_1);
        };
    }
}
