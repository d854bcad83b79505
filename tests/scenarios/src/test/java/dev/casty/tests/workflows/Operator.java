package dev.casty.tests.workflows;

import dev.casty.ActorRef;
import dev.casty.saga.Resolve;

/** Sends an operator's decision. No other class names {@link Resolve}, which older releases of Casty lack. */
final class Operator {
    private Operator() {}

    static void resolve(ActorRef saga, String step, Run.Decision decision) {
        saga.as(Resolve.class).send(new Resolve(step, Resolve.Action.valueOf(decision.name())));
    }
}
