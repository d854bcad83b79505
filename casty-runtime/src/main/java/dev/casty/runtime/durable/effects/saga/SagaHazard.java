package dev.casty.runtime.durable.effects.saga;

import dev.casty.runtime.actor.event.Hazard;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.spi.SagaStep;

/** The ways in which a saga may end half done, without Casty being able to tell whether it has. */
enum SagaHazard {
    UNDECLARED_STEP(
            "Give the step an undo method, which may be empty, or declare it with pointOfNoReturn = true, as version 3"
                    + " of the defaults requires"),
    HIDDEN_ATTEMPT(
            "Check that, and declare the step with pointOfNoReturn = true to have such a saga wait for an operator"),
    KEPT_CHANGE("Check that actor, and make each change in a step of its own"),
    UNMATCHED_UNDO("Check that actor, and make each change with ctx.call(...) in a step of its own"),
    HELD_UNDO("Resend or drop it, and make each change with ctx.call(...) in a step of its own"),
    OUTSIDE_OF_STEPS("Check the receiver, and move that work into a step with an undo method"),
    PLAIN_SEND("Check that actor, and send the message with ctx.call(...)"),
    EARLY_CHANGE("Check that actor, and make the change with ctx.call(...) in the step itself"),
    DOUBTFUL_REJECTION(
            "Check the actor that it has asked, and make each change with ctx.call(...) in a step of its own"),
    RELAYED_REQUEST("Check that service, and have the step itself make the request, with its StepId"),
    EXPIRED_RESULT(
            "Check the other saga, and ask for its result earlier or extend its @RequestRetention. With version 3 of"
                    + " the defaults, such a saga waits for an operator");

    private final String fix;

    SagaHazard(String fix) {
        this.fix = fix;
    }

    static void reportUnmatchedUndo(Activation saga, SagaStep step, String receiver) {
        UNMATCHED_UNDO.report(
                saga,
                "has undone " + step.name() + " with a message to " + receiver
                        + ", although that part of the step may not have happened");
    }

    /** {@code occurrence} continues a sentence about the saga. */
    void report(Activation saga, String occurrence) {
        saga.system
                .events()
                .hazards()
                .report(saga.type().actorClass(), new Hazard(fix), () -> saga.path + " " + occurrence);
    }
}
