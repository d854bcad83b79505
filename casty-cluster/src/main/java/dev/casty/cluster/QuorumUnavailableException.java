package dev.casty.cluster;

import dev.casty.AskException;

/**
 * Thrown when an ask to a replicated actor fails because too few replicas responded, or because the actor's owner was
 * lost or couldn't be determined. With a shared journal, it is also thrown while the journal is unavailable.
 *
 * <p>The outcome is unknown: the write may have reached a replica and may still take effect. Retry only if the
 * operation is idempotent.
 *
 * @since 0.1.0
 */
public final class QuorumUnavailableException extends AskException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public QuorumUnavailableException(String message) {
        super(message, null);
    }
}
