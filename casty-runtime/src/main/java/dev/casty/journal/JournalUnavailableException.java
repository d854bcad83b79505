package dev.casty.journal;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a journal can't be reached or does not respond in time, for example while its database restarts. The
 * journal resumes automatically when it is reachable again.
 *
 * <p>A read is safe to retry. The outcome of a write is unknown, so the writer must read the key again before it
 * appends another entry, and an application should retry only idempotent operations.
 *
 * @since 0.1.0
 */
public final class JournalUnavailableException extends JournalException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with a cause, such as the database driver's error. */
    public JournalUnavailableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
