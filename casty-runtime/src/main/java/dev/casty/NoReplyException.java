package dev.casty;

/**
 * Thrown when a handler returns without the reply that the ask requires. This happens if a {@code void} fallback
 * handler for several message types calls neither {@link ActorContext#reply} nor {@link ActorContext#refuse}. It
 * indicates a bug in that handler, which the exception's message names.
 *
 * <p>Don't retry: the message has been handled, so a retry would repeat the work and fail again.
 *
 * @since 0.1.0
 */
public final class NoReplyException extends AskException {
    private static final long serialVersionUID = 1;

    /** Creates an exception whose message names the actor, the handler and the message type. */
    public NoReplyException(String message) {
        super(message, null);
    }
}
