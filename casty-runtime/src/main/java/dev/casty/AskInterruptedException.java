package dev.casty;

/**
 * Thrown when a thread is interrupted while it waits for the reply to an ask. The thread's interrupt flag remains set.
 * The actor may still handle the message, so retry only if the operation is idempotent.
 *
 * @since 0.1.0
 */
public final class AskInterruptedException extends AskException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public AskInterruptedException(String message) {
        super(message, null);
    }
}
