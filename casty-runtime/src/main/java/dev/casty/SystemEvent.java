package dev.casty;

import dev.casty.telemetry.StuckEffect;
import org.jspecify.annotations.Nullable;

/**
 * A notable event in an {@link ActorSystem}, such as a dead letter, a failure or a restart. Subscribe to events through
 * {@link ActorSystem#events}. They are also logged to the SLF4J logger {@code dev.casty.events}, limited to ten per
 * second for each event type. Shed requests and stuck effects are summarized there.
 *
 * @since 0.1.0
 */
public sealed interface SystemEvent {
    /** Returns the path of the actor that the event concerns. */
    String path();

    /**
     * A message could not be delivered or handled.
     *
     * @param path the path of the intended receiver
     * @param message the message
     * @param reason why the message was not handled, such as {@code "the actor has stopped"}
     */
    record DeadLetter(String path, Object message, String reason) implements SystemEvent {}

    /**
     * An actor's current behavior had no handler for a message.
     *
     * @param path the actor's path
     * @param message the message
     */
    record Unhandled(String path, Object message) implements SystemEvent {}

    /**
     * An actor failed because its constructor, a handler or a hook threw an exception, or because its change could not
     * be committed. A separate event reports how supervision responded.
     *
     * @param path the actor's path
     * @param cause the exception
     * @param message the message that was being handled; null if the failure occurred outside a handler
     */
    record ActorFailed(
            String path, Throwable cause, @Nullable Object message) implements SystemEvent {}

    /**
     * An actor was restarted with a new instance, after its own failure or a sibling's.
     *
     * @param path the actor's path
     * @param cause the failure that led to the restart
     * @param restarts the number of restarts in the current window, including this one; 0 if this restart does not
     *     count toward the limit
     */
    record ActorRestarted(String path, Throwable cause, int restarts) implements SystemEvent {}

    /**
     * Supervision stopped a failed actor. Either its strategy or its parent required that, it reached its restart
     * limit, or its state can't be recovered.
     *
     * @param path the actor's path
     * @param cause the actor's last failure
     * @param reason a description of the supervision rule that applied
     */
    record ActorGaveUp(String path, Throwable cause, String reason) implements SystemEvent {}

    /**
     * A hook or callback failed in a way that doesn't fail the actor. Examples are an exception from {@code @OnStop} or
     * {@code @PreRestart}, and a handler's {@code CompletionStage} that fails when no caller is waiting for it.
     *
     * @param path the actor's path
     * @param hook the name or a description of the hook or callback
     * @param cause the exception
     */
    record HookFailed(String path, String hook, Throwable cause) implements SystemEvent {}

    /**
     * An unbounded mailbox has a backlog of 10,000 messages or more.
     *
     * @param path the actor's path
     * @param waiting the approximate number of queued messages
     */
    record MailboxHighWater(String path, int waiting) implements SystemEvent {}

    /**
     * A request to a durable actor was dropped without being handled, because the actor, its journal or the caller's
     * node is overloaded. The request is an ask, a call or a transaction, and its caller gets a failure. The event is
     * published in the system that has dropped it.
     *
     * @param path the path of the intended receiver, or of a transaction's first participant in the order of paths
     * @param message the message, or a placeholder for a transaction
     */
    record RequestShed(String path, Object message) implements SystemEvent {}

    /**
     * A delivery, reply or reminder has been failing or unanswered for a minute. The event is repeated at growing
     * intervals while it remains stuck.
     *
     * @param path the path of the actor whose state contains the effect
     * @param effect the effect, with its age and the cause of its last failure
     */
    record EffectStuck(String path, StuckEffect effect) implements SystemEvent {}

    /**
     * A replicated actor with consistency {@code ONE} lost changes. Its state changed on both sides of a network
     * partition and the two versions could not be merged, so the last writer won. The other side's changes are lost
     * even though they were acknowledged.
     *
     * @param path the actor's path
     * @param lost a description of the overwritten version, for logging
     */
    record VersionOverwritten(String path, String lost) implements SystemEvent {}
}
