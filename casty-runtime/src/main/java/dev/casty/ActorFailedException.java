package dev.casty;

/**
 * Thrown when an ask fails in the actor. The {@linkplain #getCause() cause} is one of the following:
 *
 * <ul>
 *   <li>The exception that the handler threw. Supervision then decides what happens to the actor.
 *   <li>The exception that was passed to {@link ActorContext#refuse} or {@link ReplyTo#fail}, or with which the
 *       handler's {@code CompletionStage} failed. The actor itself has not failed.
 *   <li>A {@link dev.casty.journal.JournalException}, if the change of a durable actor could not be committed.
 * </ul>
 *
 * <p>An exception that the actor declares in {@code @Actor(refusals = ...)} is thrown as it is instead.
 *
 * <p>The handler may have done some or all of its work, so retry only if the operation is idempotent.
 *
 * @since 0.1.0
 */
public final class ActorFailedException extends AskException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message and cause. */
    public ActorFailedException(String message, Throwable cause) {
        super(message, cause);
    }
}
