package dev.casty.runtime.actor.send;

import dev.casty.runtime.actor.ask.BlockingAsk;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.event.Hazard;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.origin.RepeatableTurn;
import dev.casty.runtime.classfile.escape.FieldReads;
import dev.casty.spi.ActorType;

/**
 * Lets a message of a saga's undo reach the outside world through a durable actor that its step hasn't changed. An undo has to cope with
 * external work that never happened, but must not change an actor on a guess, so the message runs under the {@link ReadOnlyRule}.
 */
public final class ReadOnlyUndo {
    private static final Hazard CHANGE_ON_A_GUESS =
            new Hazard("Check that actor, and have the saga's step and undo method call it directly");

    private ReadOnlyUndo() {}

    /** Blocks for one attempt, and returns whether it was handled without a change to any durable actor. A change is rolled back. */
    public static boolean succeeds(SendingActor saga, ActorEndpoint receiver, Object message) {
        var system = saga.environment();
        var turn = RepeatableTurn.ofUndo(saga.actorType().actorClass().getName(), saga.path());
        var ask = new BlockingAsk(message, receiver, system, system.askTimeout());
        ask.mark(new OriginMark(turn, true, 1), system.clock());
        try {
            receiver.deliver(ask);
            ask.await();
        } catch (RuntimeException _) {
            return false; // a refusal, a failure or a rejected change
        }
        return ReadOnlyRule.awaitViolation(saga, turn, true) == null;
    }

    /** Whether the outcome of such a message may depend on stored fields. They lack whatever the step's rolled-back attempts have recorded. */
    public static boolean mayReadState(ActorType<?, ?> receiver, Object message) {
        var type = receiver.standsFor();
        var state = type.state();
        int number = type.handlers().numberOf(message);
        var handler = number < 0 ? "" : type.handlers().handlerOf(number).replaceFirst("\\(.*", "");
        return state == null || FieldReads.mayReadStoredField(type.actorClass(), state.getClass(), handler);
    }

    /**
     * Called before a handler changes other actors with a request id, which the read-only rule would allow. That is rejected for a
     * read-only undo. It is only reported for the delivery to an actor that is not durable, whose request may be a harmless cancellation.
     */
    static void beforeChange(SendingActor sender, String changed) {
        var mark = sender.input() instanceof DeliveredMessage delivered
                ? delivered.origin()
                : ReadOnlyRule.restrictionOf(sender);
        if (mark == null || !mark.turn().isUndo()) {
            return;
        }
        var occurrence = sender.path() + " changes " + changed + " to undo a step of "
                + mark.turn().path() + " that may not have happened";
        if (mark.isStrict() && mark.turn().reject(occurrence)) {
            throw OutcomeCodec.encodeViolation(occurrence);
        }
        sender.environment().eventBus().hazards().report(mark.turn().actorClass(), CHANGE_ON_A_GUESS, () -> occurrence);
    }
}
