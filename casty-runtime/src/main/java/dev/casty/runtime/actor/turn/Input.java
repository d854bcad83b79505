package dev.casty.runtime.actor.turn;

import dev.casty.ReplyTo;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A message on its way through a handler. Each way in implements this interface, so that the code that runs a handler
 * needn't know them. The defaults are those of a plain message, for whose outcome no sender waits. Confined to the actor's thread.
 */
public interface Input {
    /** Stands for every message that has no envelope of its own. */
    Input SENT = new Input() {};

    default Way way() {
        return Way.SEND;
    }

    /** Returns the message's telemetry wrapper, or null if no listener observes it. */
    default @Nullable ObservedMessage observed() {
        return null;
    }

    /** Implements {@link dev.casty.ActorContext#deliveryId}. */
    default Optional<String> deliveryId() {
        return Optional.empty();
    }

    /** Implements {@link dev.casty.ActorContext#requestId}. */
    default Optional<String> requestId() {
        return Optional.empty();
    }

    /** Returns an id that all attempts of an effect share, or an empty string if Casty doesn't retry the message. */
    default String effectId() {
        return deliveryId().orElse("");
    }

    /** Called before each run of the handler. Returns false if the message is obsolete, and must not be handled. */
    default boolean admit() {
        return true;
    }

    // ---- while the handler runs

    default void replyWith(Receiver actor, @Nullable Object reply) {}

    /** Answers with an exception, which is a {@link DeclaredRefusal} if the actor declares it. */
    default void refuseWith(Receiver actor, Throwable cause) {
        actor.reportRefusal(cause);
    }

    /** Returns the handle for a later reply, or null if no sender waits for one. */
    default @Nullable ReplyTo<Object> replyTo() {
        return null;
    }

    /** Called if the handler makes a {@code once} request or runs a transaction, neither of which a rollback undoes. */
    default void madeRequest(Supplier<RequestOutcome> outcome) {}

    /** Called if the handler asks an actor that is not durable, or that has a service. */
    default void askedOutside() {}

    /** Called if the handler has returned a stage. */
    default void runsUntil(CompletionStage<?> stage) {}

    /** Returns what goes into the stash in place of the mailbox's element. */
    default Object stash(Object element) {
        return element;
    }

    /** Whether the message has its place among the stashed ones. A new effect overtakes the mailbox, but not the stash. */
    default boolean hasPlaceInStash() {
        return true;
    }

    /** Whether a restart drops the message from the stash, because its source ends or offers it again. */
    default boolean endsWithInstance() {
        return false;
    }

    /** Whether an effect gives the sender its answer, or announces that one will follow. */
    default boolean isAnsweredBy(DeferredEffect effect) {
        return false;
    }

    /** Forgets the answer of a handler that has been rolled back. */
    default void rolledBack() {}

    // ---- when it has ended

    /** Adds the message's outcome to what the turn commits, after any rollback. */
    default void complete(Receiver actor, Ending ending) {
        if (ending instanceof Ending.Replied(var reply)) {
            replyWith(actor, reply);
        } else if (ending instanceof Ending.Refused(var cause)) {
            refuseWith(actor, cause);
        }
    }

    /** Called when the turn has been handed to the journal, or has been discarded after a failure. */
    default void ended(Receiver actor, Ending ending) {}
}
