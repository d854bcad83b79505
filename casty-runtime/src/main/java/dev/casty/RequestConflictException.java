package dev.casty;

/**
 * Thrown when a {@code once} request reuses the id of an earlier request with a different message, or when a repeated
 * transaction makes other asks or ends differently. The message was not handled. A retry fails again. Find out what the
 * earlier request has done before you use a new id.
 *
 * @since 0.1.0
 */
public final class RequestConflictException extends AskException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public RequestConflictException(String message) {
        super(message, null);
    }

    /** Returns {@code false}, because the message never reached a handler. */
    @Override
    public boolean mayHaveBeenProcessed() {
        return false;
    }
}
