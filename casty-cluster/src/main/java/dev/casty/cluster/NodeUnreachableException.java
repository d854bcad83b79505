package dev.casty.cluster;

import dev.casty.AskException;

/**
 * Thrown when an ask fails because the actor's node is down, or has been unreachable for long enough to be declared
 * dead. The actor may have handled the message, so retry only if the operation is idempotent.
 *
 * @since 0.1.0
 */
public final class NodeUnreachableException extends AskException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public NodeUnreachableException(String message) {
        super(message, null);
    }
}
