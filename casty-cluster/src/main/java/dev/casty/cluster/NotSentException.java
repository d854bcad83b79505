package dev.casty.cluster;

import dev.casty.AskException;

/**
 * Thrown when an ask can't be sent to another node because its message isn't serializable or exceeds
 * {@link ClusterConfig#maxMessageBytes}. The cause has the details. No actor has handled the message, but a retry with
 * the same message fails in the same way.
 *
 * @since 0.1.0
 */
public final class NotSentException extends AskException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message and cause. */
    public NotSentException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns {@code false}, because the message did not reach a handler. */
    @Override
    public boolean mayHaveBeenProcessed() {
        return false;
    }
}
