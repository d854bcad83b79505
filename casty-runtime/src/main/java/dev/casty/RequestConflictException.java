package dev.casty;

/**
 * Thrown when a {@code once} request reuses the id of an earlier request with a different message. The message was not
 * handled. Don't retry with the same id: it indicates a bug in the client that chose it.
 *
 * @since 0.1.0
 */
public final class RequestConflictException extends AskException {
    private static final long serialVersionUID = 1;

    /** Creates an exception whose message names the actor and the message type. */
    public RequestConflictException(String message) {
        super(message, null);
    }

    /** Returns {@code false}, because the message never reached a handler. */
    @Override
    public boolean mayHaveBeenProcessed() {
        return false;
    }
}
