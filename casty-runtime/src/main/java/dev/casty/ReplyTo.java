package dev.casty;

/**
 * A handle for replying to an ask after its handler has returned. A handler obtains it by declaring a parameter of this
 * type. It can be stored, passed to another actor or included in a message, and any thread can {@link #send} the reply.
 *
 * <p>Only the first reply or failure reaches the caller. A later reply becomes a dead letter, as does a reply that
 * arrives after the caller has stopped waiting. If the message was sent with {@code send}, every reply is a dead
 * letter.
 *
 * @param <R> the reply type
 * @since 0.1.0
 */
public interface ReplyTo<R> extends Recipient<R> {
    /**
     * Fails the ask with an {@link ActorFailedException} that has this cause, or with the cause itself if the asked
     * actor declares it as a refusal. The actor itself does not fail. A durable handler that fails its own message
     * before it returns is rolled back.
     */
    void fail(Throwable cause);
}
