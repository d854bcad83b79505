package dev.casty.runtime.actor.host;

import dev.casty.AskException;
import dev.casty.journal.JournalException;

/**
 * Signals that an actor's in-memory state must be discarded, because another node owns it or it can no longer be
 * stored. The actor is not restarted on this node automatically.
 */
public abstract class StateLostException extends JournalException {
    private static final long serialVersionUID = 1;

    /** Creates an exception whose message explains what happened to the latest changes. */
    protected StateLostException(String message) {
        super(message);
    }

    /** Returns the exception for a caller whose reply depended on the lost state. */
    public abstract AskException toAskException(String text);
}
