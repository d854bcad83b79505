package dev.casty;

/**
 * Thrown when a message is rejected or dropped because of a {@linkplain Mailbox.WhenFull full mailbox} or another
 * limit, such as that on an actor's request ids. An overloaded durable actor also sheds asks and {@code once}
 * requests with it, and publishes a {@link SystemEvent.RequestShed}.
 *
 * <p>This attempt was not handled, so it is safe to retry later. Keep the id of a {@code once} request, because an
 * earlier attempt may have succeeded.
 *
 * @since 0.1.0
 */
public final class MailboxFullException extends AskException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public MailboxFullException(String message) {
        super(message, null);
    }

    /** Returns {@code false}, because the message did not reach a handler. */
    @Override
    public boolean mayHaveBeenProcessed() {
        return false;
    }
}
