package dev.casty.spi;

/**
 * The cause of a restart after another instance of the application has changed the actor's state. Never thrown.
 *
 * @since 0.1.0
 */
public final class OutdatedInstanceException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    /** Creates the cause. */
    public OutdatedInstanceException() {
        super("another instance of the application has changed the state");
    }
}
