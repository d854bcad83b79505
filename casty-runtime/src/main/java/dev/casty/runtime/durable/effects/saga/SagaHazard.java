package dev.casty.runtime.durable.effects.saga;

import dev.casty.runtime.actor.event.Hazard;
import dev.casty.runtime.durable.effects.context.Activation;

/** The ways in which a saga may end half done, without Casty being able to tell whether it has. */
enum SagaHazard {
    KEPT_CHANGE("Check that actor, and make each change in a step of its own"),
    UNMATCHED_UNDO("Check that actor, and make each change with ctx.call(...) in a step of its own"),
    OUTSIDE_OF_STEPS("Check the receiver, and move that work into a step with an undo method"),
    PLAIN_SEND("Check that actor, and send the message with ctx.call(...)"),
    EARLY_CHANGE("Check that actor, and make the change with ctx.call(...) in the step itself");

    private final String fix;

    SagaHazard(String fix) {
        this.fix = fix;
    }

    /** {@code occurrence} continues a sentence about the saga. */
    void report(Activation saga, String occurrence) {
        saga.system
                .events()
                .hazards()
                .report(saga.type().actorClass(), new Hazard(fix), () -> saga.path + " " + occurrence);
    }
}
