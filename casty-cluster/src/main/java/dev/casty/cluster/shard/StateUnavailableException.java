package dev.casty.cluster.shard;

import dev.casty.AskException;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.runtime.actor.host.StateLostException;

/**
 * Signals that a read or write has failed or has an unknown outcome, because this node doesn't own the shard or the
 * storage didn't respond.
 */
public final class StateUnavailableException extends StateLostException {
    private static final long serialVersionUID = 1;

    public StateUnavailableException(String message) {
        super(message);
    }

    /** Returns the failure for a state that this node can't read or write. */
    public static StateUnavailableException of(String key, String reason) {
        return new StateUnavailableException("the state of " + key + " is unavailable on this node: " + reason);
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
