package dev.casty.processor.validate.operation;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.operation.MissedReply;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;

/** Describes an operation that seems to be meant for the reply of a delivery. */
public final class MissedReplyError {
    private MissedReplyError() {}

    public static Violation of(MissedReply missed, ActorModel actor) {
        var operation = missed.operation();
        var reply = actor.formatter().label(operation.arguments().getFirst().type());
        return Violation.of(
                        Code.REPLY_MISSES_OPERATION,
                        operation.origin(),
                        operation.label() + " is an operation, so it never gets the " + reply + " with which "
                                + missed.handler() + " replies to a delivery; did you mean @On(" + reply + ".class)?")
                .because("the reply is discarded unless " + actor.label() + " accepts it as a message")
                .help(
                        "to handle the reply, write @On(" + reply + ".class);",
                        "if the operation has another purpose, add @SuppressWarnings(\"" + Code.REPLY_MISSES_OPERATION
                                + "\") to it");
    }
}
