package dev.casty.journal;

/**
 * Thrown when an entry was not written because its fencing token is stale, usually because another node now owns its
 * range. The writer must discard the state that it holds in memory. Don't retry with the same token, which would be
 * rejected again.
 *
 * @since 0.1.0
 */
public final class SupersededException extends JournalException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public SupersededException(String message) {
        super(message);
    }
}
