package dev.casty.runtime.durable.json;

import dev.casty.journal.QueryableState;
import java.util.HexFormat;

/**
 * Builds a JSON string of limited length. U+0000 and unpaired surrogates, which databases reject, are replaced with
 * U+FFFD.
 */
final class JsonBuilder {
    private static final char REPLACEMENT = '\uFFFD';

    private final StringBuilder text = new StringBuilder();
    private boolean full;

    /** Returns whether the limit was exceeded, in which case the text is invalid. */
    boolean isFull() {
        return full;
    }

    /** Marks this text as too long if {@code part} is. */
    void inheritOverflow(JsonBuilder part) {
        full |= part.full;
    }

    /** Starts the next element of an array. */
    void next() {
        char last = text.charAt(text.length() - 1);
        if (last != '{' && last != '[') {
            text.append(',');
        }
    }

    /** Starts the next member of an object. */
    void next(String key) {
        next();
        string(key);
        text.append(':');
    }

    /** Appends a bracket, a number, {@code true}, {@code false} or {@code null}. */
    void literal(String value) {
        if (fits(value.length())) {
            text.append(value);
        }
    }

    /** Appends bytes in PostgreSQL's hex format. */
    void binary(byte[] value) {
        if (fits(2L * value.length)) {
            text.append("\"\\\\x");
            HexFormat.of().formatHex(text, value);
            text.append('"');
        }
    }

    void string(String value) {
        if (!fits(value.length())) {
            return;
        }
        text.append('"');
        for (int i = 0; i < value.length(); i++) {
            char each = value.charAt(i);
            if (each == '"' || each == '\\') {
                text.append('\\').append(each);
            } else if (each == 0) {
                text.append(REPLACEMENT);
            } else if (each < ' ') {
                text.append("\\u00").append(HexFormat.of().toHexDigits((byte) each));
            } else if (!Character.isSurrogate(each)) {
                text.append(each);
            } else if (i + 1 < value.length() && Character.isSurrogatePair(each, value.charAt(i + 1))) {
                text.append(each).append(value.charAt(++i));
            } else {
                text.append(REPLACEMENT);
            }
        }
        text.append('"');
    }

    private boolean fits(long chars) {
        full |= chars > QueryableState.MAX_CHARS - text.length();
        return !full;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
