package dev.casty.journal;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a journal can't be opened, read or written. Where applicable, the message names the file and offset.
 *
 * <p>{@link JournalFullException} and {@link JournalUnavailableException} are transient, and describe when to retry.
 * After any other write failure, the outcome of that write is unknown and an immediate retry does not help, because a
 * file journal acknowledges no further entries. Fix the cause and reopen the journal, which still contains every entry
 * that it has acknowledged. Then retry only idempotent operations.
 *
 * @since 0.1.0
 */
public class JournalException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates an exception whose message describes the problem and what to do about it. */
    public JournalException(String message) {
        super(message);
    }

    /** Creates an exception with a cause, such as an I/O error. */
    public JournalException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
