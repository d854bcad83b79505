package dev.casty.cluster.quorum;

import dev.casty.AskException;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.runtime.host.StateLostException;

/**
 * Signals that a replicated write has failed or has an unknown outcome, because this node doesn't own the shard or too
 * few replicas responded.
 */
public final class ReplicationException extends StateLostException {
    private static final long serialVersionUID = 1;

    public ReplicationException(String message) {
        super(message);
    }

    @Override
    public AskException toAskException(String text) {
        return new QuorumUnavailableException(text);
    }

    /** A node that loses its lease creates one per actor, and the message says all that the trace would. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
