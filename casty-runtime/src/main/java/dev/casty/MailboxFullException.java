package dev.casty;

/**
 * Thrown when a message is rejected or dropped because the actor's bounded mailbox is full. With
 * {@link Mailbox.WhenFull#FAIL}, {@code send} and {@code ask} throw it. With {@link Mailbox.WhenFull#DROP_OLDEST}, a
 * dropped ask fails with it. With {@link Mailbox.WhenFull#BLOCK}, it is thrown only if the sender is interrupted, or if
 * waiting would deadlock. With version 3 of the defaults, an ask also fails with it if a durable actor is overloaded.
 *
 * <p>The message was not handled, so it is safe to retry later.
 *
 * @since 0.1.0
 */
public final class MailboxFullException extends AskException {
    private static final long serialVersionUID = 1;

    /** Creates an exception whose message names the actor, the message type and the mailbox's capacity. */
    public MailboxFullException(String message) {
        super(message, null);
    }

    /**
     * Returns {@code false}, because the message did not reach a handler.
     *
     * @since 0.1.0
     */
    @Override
    public boolean mayHaveBeenProcessed() {
        return false;
    }
}
