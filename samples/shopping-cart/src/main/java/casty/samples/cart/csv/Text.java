package casty.samples.cart.csv;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;

/** Decodes a file of unknown encoding: UTF-8, UTF-16 or Windows-1252. */
final class Text {
    /** The encoding of spreadsheets on Windows that don't save as UTF-8. */
    private static final Charset WINDOWS = Charset.forName("windows-1252");

    private Text() {}

    static String of(byte[] bytes) {
        var text = decode(bytes);
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    private static String decode(byte[] bytes) {
        if (bytes.length >= 2) {
            int start = (bytes[0] & 0xFF) << 8 | (bytes[1] & 0xFF);
            if (start == 0xFEFF || start == 0xFFFE) {
                return new String(bytes, UTF_16);
            }
            // Without a byte order mark, a zero byte indicates UTF-16, where it is half of a Latin letter.
            if (bytes[0] == 0 || bytes[1] == 0) {
                return new String(bytes, bytes[0] == 0 ? UTF_16BE : UTF_16LE);
            }
        }
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            return new String(bytes, WINDOWS);
        }
    }
}
