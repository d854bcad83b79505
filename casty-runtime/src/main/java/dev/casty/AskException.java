package dev.casty;

import org.jspecify.annotations.Nullable;

/**
 * The base class of the exceptions with which an ask can fail. Casty never retries a plain ask;
 * {@link #mayHaveBeenProcessed} tells whether it is safe for the caller to do so.
 *
 * @since 0.1.0
 */
public abstract class AskException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with a message and an optional cause. */
    protected AskException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /**
     * Returns whether a handler may have run for the message, or may still do so. If this is {@code false}, the runtime
     * knows that the message had no effect, so a retry can't repeat any work. If it is {@code true}, retry only if the
     * operation is idempotent. Always retry a {@code once} request with the same id, because an earlier attempt may
     * have succeeded.
     *
     * <p>The answer is {@code true} whenever the runtime can't be sure, and a handler that only
     * {@linkplain ActorContext#stash stashed} the message counts as having run. It doesn't tell whether a retry would
     * succeed. It applies to the ask that failed with this exception; if the cause is another {@code AskException},
     * don't use the cause's answer.
     */
    public boolean mayHaveBeenProcessed() {
        return true;
    }
}
