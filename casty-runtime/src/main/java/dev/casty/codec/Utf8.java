package dev.casty.codec;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Encodes strings as WTF-8, so that every Java string has exactly one encoding and is read back unchanged. An unpaired
 * surrogate takes three bytes, like any other char in its range, and strings without one are plain UTF-8. The decoder
 * rejects any other input instead of substituting replacement characters.
 */
final class Utf8 {
    private static final char REPLACEMENT = '\ufffd';

    private Utf8() {}

    /** Returns the encoded length in bytes. */
    static long length(String value) {
        long length = value.length();
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c >= 0x800) {
                length += 2;
                if (startsPair(value, i)) {
                    i++; // a pair takes four bytes, which are already counted
                }
            } else if (c >= 0x80) {
                length++;
            }
        }
        return length;
    }

    /** Encodes the string at an index without moving the writer index. The buffer must have enough capacity. */
    static void set(ByteBuf out, int index, String value) {
        int at = index;
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c < 0x80) {
                out.setByte(at++, c);
            } else if (c < 0x800) {
                out.setByte(at++, 0xc0 | c >> 6);
                out.setByte(at++, 0x80 | (c & 0x3f));
            } else if (startsPair(value, i)) {
                int point = Character.toCodePoint(c, value.charAt(++i));
                out.setInt(
                        at,
                        0xf0808080
                                | (point >> 18) << 24
                                | (point >> 12 & 0x3f) << 16
                                | (point >> 6 & 0x3f) << 8
                                | (point & 0x3f));
                at += 4;
            } else {
                out.setMedium(at, 0xe08080 | (c >> 12) << 16 | (c >> 6 & 0x3f) << 8 | (c & 0x3f));
                at += 3;
            }
        }
    }

    private static boolean startsPair(String value, int index) {
        return Character.isHighSurrogate(value.charAt(index))
                && index + 1 < value.length()
                && Character.isLowSurrogate(value.charAt(index + 1));
    }

    /** Decodes a byte range that the caller has bounds-checked. Returns null if the encoding is invalid. */
    static @Nullable String get(byte[] bytes, int index, int length) {
        String decoded = new String(bytes, index, length, StandardCharsets.UTF_8);
        // The JDK's decoder is the fastest option. It substitutes U+FFFD for invalid input, so a result without that
        // character proves that the input was valid.
        return decoded.indexOf(REPLACEMENT) < 0 ? decoded : decode(bytes, index, length);
    }

    private static @Nullable String decode(byte[] bytes, int index, int length) {
        var chars = new char[length];
        int count = 0;
        int end = index + length;
        for (int at = index; at < end; ) {
            int point = codePoint(bytes, at, end);
            if (point < 0) {
                return null;
            }
            boolean splitPair = point <= Character.MAX_VALUE
                    && Character.isLowSurrogate((char) point)
                    && count > 0
                    && Character.isHighSurrogate(chars[count - 1]);
            if (splitPair) {
                return null;
            }
            count += Character.toChars(point, chars, count);
            at += size(point);
        }
        return new String(chars, 0, count);
    }

    /** Decodes the code point at this index, or returns -1 if it is invalid or extends past {@code end}. */
    private static int codePoint(byte[] bytes, int at, int end) {
        int first = bytes[at];
        if (first >= 0) {
            return first;
        }
        // The number of leading ones is the sequence length, and the remaining bits start the code point.
        int size = Integer.numberOfLeadingZeros(~first << 24);
        if (size < 2 || size > 4 || end - at < size) {
            return -1;
        }
        int point = first & 0x7f >> size;
        for (int i = 1; i < size; i++) {
            int next = bytes[at + i];
            if ((next & 0xc0) != 0x80) {
                return -1;
            }
            point = point << 6 | (next & 0x3f);
        }
        // Reject overlong sequences, which would be a second encoding of the same string.
        return Character.isValidCodePoint(point) && size(point) == size ? point : -1;
    }

    private static int size(int point) {
        if (point < 0x80) {
            return 1;
        } else if (point < 0x800) {
            return 2;
        }
        return point < Character.MIN_SUPPLEMENTARY_CODE_POINT ? 3 : 4;
    }
}
