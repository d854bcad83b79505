package dev.casty.postgres.journal.lease;

import dev.casty.journal.JournalException;

/** Signals that this process has lost its writer lease or its commits, and must never write to the journal again. */
public final class LeaseLostException extends JournalException {
    private static final long serialVersionUID = 1;

    LeaseLostException(String message) {
        super(message);
    }
}
