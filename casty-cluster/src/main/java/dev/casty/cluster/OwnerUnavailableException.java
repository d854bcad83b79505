package dev.casty.cluster;

import dev.casty.AskException;

/**
 * Thrown when an ask fails because no node can currently run the actor. No actor has handled the message, so a retry is
 * safe.
 *
 * <p>A durable actor without replicas stores its state in the journal of one node. Asks fail with this exception while
 * that node is down, and succeed again when it returns. An ask can also fail with this exception while its actor is
 * moving to another node, in which case a retry finds the new owner.
 *
 * @since 0.1.0
 */
public final class OwnerUnavailableException extends AskException {
    private static final long serialVersionUID = 1;

    /** Creates an exception whose message names the actor and the node. */
    public OwnerUnavailableException(String message) {
        super(message, null);
    }

    /**
     * Returns {@code false}, because the message did not reach a handler.
     *
     * @since 0.1.0
     */
    @Override
    public boolean mayHaveBeenProcessed() {
        return false;
    }
}
