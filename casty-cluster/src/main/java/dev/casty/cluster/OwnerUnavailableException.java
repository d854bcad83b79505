package dev.casty.cluster;

import dev.casty.AskException;

/**
 * Thrown when an ask fails because no node can currently run the actor. No actor has handled the message, so a retry is
 * safe.
 *
 * <p>Either the actor is moving to another node, or it is durable without replicas and the node with its journal is
 * down.
 *
 * @since 0.1.0
 */
public final class OwnerUnavailableException extends AskException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public OwnerUnavailableException(String message) {
        super(message, null);
    }

    /** Returns {@code false}, because the message did not reach a handler. */
    @Override
    public boolean mayHaveBeenProcessed() {
        return false;
    }
}
