package dev.casty;

import dev.casty.runtime.actor.delivery.RequestStatus;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a handler returns without the reply that the ask requires. This happens if a {@code void} fallback
 * handler for several message types calls neither {@link ActorContext#reply} nor {@link ActorContext#refuse}. It is
 * also thrown for a repeated {@code once} request whose reply is no longer stored. If that request was refused or
 * failed, the cause is its exception.
 *
 * <p>Don't retry: the message may have been handled, so a retry without the same id could repeat the work.
 *
 * @since 0.1.0
 */
public final class NoReplyException extends AskException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public NoReplyException(String message) {
        super(message, null);
    }

    /**
     * Creates an exception for the repetition of a request that did not succeed.
     *
     * @param cause the exception with which the handler refused or failed the request, or null if that is unknown
     */
    public NoReplyException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Returns whether this was a repeated request whose reply has been {@linkplain ActorContext#erase erased}. */
    public boolean isErased() {
        return RequestStatus.ERASED.equals(getMessage());
    }
}
