package dev.casty;

/**
 * A destination for messages of type {@code M}: either an actor whose ref was narrowed with {@link ActorRef#as}, or the
 * caller of an ask ({@link ReplyTo}). Include a recipient in a message to specify where the response should go.
 *
 * @param <M> the type of the messages that the recipient accepts
 * @since 0.1.0
 */
public interface Recipient<M> {
    /**
     * Sends a message, at most once, without waiting for it to be handled. Blocks only if the receiver's mailbox is
     * full and has the policy {@link Mailbox.WhenFull#BLOCK}. Safe to call from any thread. Messages from one thread or
     * actor to one recipient arrive in the order in which they were sent.
     *
     * @throws MailboxFullException if the receiver's mailbox is full and rejects the message
     */
    void send(M message);
}
