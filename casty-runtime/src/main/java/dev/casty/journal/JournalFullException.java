package dev.casty.journal;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when an entry was not written because the disk is full or a new segment can't be allocated. No other data is
 * lost, and the journal resumes automatically when space is available. A retry is safe.
 *
 * @since 0.1.0
 */
public final class JournalFullException extends JournalException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with a cause, such as the file system's error. */
    public JournalFullException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
