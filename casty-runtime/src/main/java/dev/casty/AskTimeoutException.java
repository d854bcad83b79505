package dev.casty;

/**
 * Thrown when the reply to an ask does not arrive within the timeout. The outcome is unknown: the message may still be
 * queued, may be in progress, or may already have been handled or shed. Retry only if the operation is idempotent.
 *
 * @since 0.1.0
 */
public final class AskTimeoutException extends AskException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public AskTimeoutException(String message) {
        super(message, null);
    }
}
