package dev.casty.postgres.journal.lease;

import dev.casty.journal.JournalException;

/** Signals that this process has lost its lease, its commits or its tables, and must never write to the journal again. */
public final class LeaseLostException extends JournalException {
    private static final long serialVersionUID = 1;

    public LeaseLostException(String message) {
        super(message);
    }
}
