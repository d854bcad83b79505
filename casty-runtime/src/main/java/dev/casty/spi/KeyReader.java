package dev.casty.spi;

import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

/**
 * Reads the parts of a key from an actor's name. Not thread-safe. It accepts only what {@link KeyWriter} writes, so
 * that no key has two names, and otherwise throws {@link IllegalArgumentException}.
 *
 * @since 0.1.0
 */
public final class KeyReader {

    private static final int ESCAPE_LENGTH = 3;

    private final String key;
    private final List<String> parts;
    private int next;

    KeyReader(String key, int count) {
        this.key = key;
        if (count > 1) {
            parts = List.of(key.split(String.valueOf(KeyWriter.SEPARATOR), -1));
        } else {
            parts = key.isEmpty() ? List.of() : List.of(key);
        }
        if (parts.size() != count || parts.contains("")) {
            throw new IllegalArgumentException("expected a key of " + count + " parts, but found '" + key + "'");
        }
    }

    /** Reads a string, or the stable name of an enum constant. */
    public String text() {
        var part = parts.get(next++);
        var text = new StringBuilder();
        int at = 0;
        while (at < part.length()) {
            if (part.charAt(at) == KeyWriter.ESCAPE && at + ESCAPE_LENGTH <= part.length()) {
                text.append((char) HexFormat.fromHexDigits(part, at + 1, at + ESCAPE_LENGTH));
                at += ESCAPE_LENGTH;
            } else {
                text.append(part.charAt(at++));
            }
        }
        var value = text.toString();
        requireCanonical(KeyWriter.escape(value, parts.size() > 1), part);
        return value;
    }

    /** Reads an integer that fits into a signed type with this many bits. */
    public long number(int bits) {
        var part = parts.get(next++);
        long value = Long.parseLong(part) << (Long.SIZE - bits) >> (Long.SIZE - bits);
        requireCanonical(Long.toString(value), part);
        return value;
    }

    /** Reads a UUID. */
    public UUID uuid() {
        var part = parts.get(next++);
        var value = UUID.fromString(part);
        requireCanonical(value.toString(), part);
        return value;
    }

    /** Returns the exception for a part that has no valid value, such as an unknown enum constant. */
    public IllegalArgumentException malformed() {
        return new IllegalArgumentException("'" + key + "' is not a valid key");
    }

    private void requireCanonical(String written, String part) {
        if (!written.equals(part)) {
            throw malformed();
        }
    }
}
