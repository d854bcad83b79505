package dev.casty.runtime.actor.failure;

/** The cause of a restart after another instance of the application has changed the actor's state. Never thrown. */
public final class OutdatedInstanceException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    public OutdatedInstanceException() {
        super("another instance of the application has changed the state");
    }
}
