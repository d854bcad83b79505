package dev.casty.cluster;

import dev.casty.AskException;

/**
 * Thrown when an ask fails because the actor's node can't create the actor or doesn't know the message type. Possible
 * causes are that the node runs a different version of the application or a different application, that it has no
 * journal for the actor's state, that the name belongs to an actor of another class, or that the actor's state is
 * stored under a different {@link ClusterScope}.
 *
 * <p>No actor has handled the message, so a retry is safe, but it fails in the same way until the cause is fixed.
 *
 * @since 0.1.0
 */
public final class UnknownTypeException extends AskException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public UnknownTypeException(String message) {
        super(message, null);
    }

    /** Returns {@code false}, because the message did not reach a handler. */
    @Override
    public boolean mayHaveBeenProcessed() {
        return false;
    }
}
