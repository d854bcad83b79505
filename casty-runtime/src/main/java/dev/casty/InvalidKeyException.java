package dev.casty;

/**
 * Thrown when the key of a keyed actor, or the id or source of a {@code once} request, is empty, too long or not valid
 * Unicode. Nothing was sent, and a retry fails again. Such values often come from a client, so the Spring Boot starter
 * responds with the status 400.
 *
 * @since 0.1.0
 */
public final class InvalidKeyException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public InvalidKeyException(String message) {
        super(message);
    }
}
