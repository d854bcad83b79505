package dev.casty.runtime.actor.host;

import dev.casty.journal.JournalException;

/** Refuses an entry that doesn't follow the last stored one, in a journal that several processes share. Nothing was written. */
public final class SequenceConflictException extends JournalException {
    private static final long serialVersionUID = 1;

    public SequenceConflictException(String message) {
        super(message);
    }
}
