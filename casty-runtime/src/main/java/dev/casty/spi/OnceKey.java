package dev.casty.spi;

import dev.casty.InvalidKeyException;
import java.util.Objects;

/**
 * The validated identity of a {@code once} request.
 *
 * @since 0.1.0
 */
public final class OnceKey {
    private static final int MAX_LENGTH = 256;
    private static final long NO_NUMBER = -1;

    private final String name;
    private final long number;

    private OnceKey(String name, long number) {
        this.name = name;
        this.number = number;
    }

    /** Implements {@code once(id)}. */
    public static OnceKey of(String id) {
        return new OnceKey(checked("id", id), NO_NUMBER);
    }

    /** Implements {@code once(source, number)}. */
    public static OnceKey of(String source, long number) {
        if (number < 0) {
            throw new IllegalArgumentException("number must not be negative, but was " + number);
        }
        return new OnceKey(checked("source", source), number);
    }

    private static String checked(String what, String text) {
        if (Objects.requireNonNull(text, what).isBlank()) {
            throw new InvalidKeyException(what + " must not be blank");
        } else if (text.length() > MAX_LENGTH) {
            throw new InvalidKeyException(
                    what + " must have at most " + MAX_LENGTH + " characters, but had " + text.length());
        } else if (KeyWriter.hasUnpairedSurrogate(text)) {
            // UTF-8 can't represent it, so two different ids could be stored as one.
            throw new InvalidKeyException(what + " must be valid Unicode, but had an unpaired surrogate");
        }
        return text;
    }

    /** Returns the value to pass to {@link Target#ask} in place of the message. */
    public Object with(Object message) {
        return new Request(name, number, Objects.requireNonNull(message, "message"));
    }

    /**
     * A message with its key.
     *
     * @param name the id or the source
     * @param number the position in the source; negative for an id
     * @param message the request
     */
    public record Request(String name, long number, Object message) {}
}
