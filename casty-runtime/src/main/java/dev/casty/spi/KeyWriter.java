package dev.casty.spi;

import dev.casty.InvalidKeyException;
import java.util.HexFormat;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Builds the name of a keyed actor from the parts of its key. Not thread-safe.
 *
 * <p>Names are stored, so this format never changes. Parts are separated by commas. In a string, a percent sign, a
 * slash and the ASCII control characters are percent-encoded, and so is a comma if the key has several parts.
 *
 * @since 0.1.0
 */
public final class KeyWriter {

    static final int MAX_NAME_LENGTH = 255;
    static final char SEPARATOR = ',';
    static final char ESCAPE = '%';
    private static final char DELETE = 0x7f;
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private final String actor;
    private final String prefix;
    private final boolean isComposite;
    private @Nullable String key;

    KeyWriter(String actor, String prefix, boolean isComposite) {
        this.actor = actor;
        this.prefix = prefix;
        this.isComposite = isComposite;
    }

    /**
     * Adds a string, or the stable name of an enum constant.
     *
     * @param part the name of the part, for error messages
     * @throws InvalidKeyException if the string is empty or is not valid Unicode
     */
    public KeyWriter text(String part, String value) {
        if (Objects.requireNonNull(value, part).isEmpty()) {
            throw new InvalidKeyException("the key " + part + " of " + actor + " must not be empty");
        }
        for (int at = 0; at < value.length(); at++) {
            char each = value.charAt(at);
            if (needsEscape(each, isComposite) || Character.isSurrogate(each)) {
                checkSurrogates(part, value);
                return add(escape(value, isComposite));
            }
        }
        return add(value);
    }

    /** Adds an integer. */
    public KeyWriter number(long value) {
        return add(Long.toString(value));
    }

    /** Adds a UUID. {@code part} is its name, for error messages. */
    public KeyWriter uuid(String part, UUID value) {
        return add(Objects.requireNonNull(value, part).toString());
    }

    /**
     * Returns the name.
     *
     * @throws InvalidKeyException if it is longer than 255 characters
     */
    public String build() {
        var name = key == null ? prefix : prefix + key;
        if (name.length() > MAX_NAME_LENGTH) {
            throw new InvalidKeyException("the key of " + actor + " must have at most "
                    + (MAX_NAME_LENGTH - prefix.length()) + " characters, but had " + (name.length() - prefix.length())
                    + ", where an escaped character such as '/' counts as three");
        }
        return name;
    }

    private KeyWriter add(String part) {
        key = key == null ? part : key + SEPARATOR + part;
        return this;
    }

    private void checkSurrogates(String part, String value) {
        if (hasUnpairedSurrogate(value)) {
            throw new InvalidKeyException("the key " + part + " of " + actor
                    + " must be valid Unicode, but had an unpaired surrogate. Was the string truncated?");
        }
    }

    static boolean hasUnpairedSurrogate(String text) {
        int at = 0;
        while (at < text.length()) {
            int codePoint = text.codePointAt(at);
            if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
                return true;
            }
            at += Character.charCount(codePoint);
        }
        return false;
    }

    private static boolean needsEscape(char character, boolean isComposite) {
        return character < ' '
                || character == DELETE
                || character == ESCAPE
                || character == '/'
                || (isComposite && character == SEPARATOR);
    }

    static String escape(String value, boolean isComposite) {
        var escaped = new StringBuilder();
        for (int at = 0; at < value.length(); at++) {
            char each = value.charAt(at);
            if (needsEscape(each, isComposite)) {
                HEX.toHexDigits(escaped.append(ESCAPE), (byte) each);
            } else {
                escaped.append(each);
            }
        }
        return escaped.toString();
    }
}
