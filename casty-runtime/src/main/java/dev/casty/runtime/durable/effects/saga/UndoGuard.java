package dev.casty.runtime.durable.effects.saga;

import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.RetryingRequest;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.spi.GeneratedRef;

/** Keeps one run of an undo method, or of a method that gets its results, from reversing what its step hasn't done. */
sealed interface UndoGuard permits StrictUndoGuard, LenientUndoGuard {
    /** Decides about a call or a delivery to a durable actor. */
    void deliver(GeneratedRef to, Object message, Runnable send);

    /** Decides about a {@code once} request. It may answer the ask itself, or throw. */
    void ask(RetryingRequest request, Ask ask);

    /** Notes a call or a delivery to an actor that is not durable. Returns whether a change of a durable one would be a guess. */
    boolean isGuess(GeneratedRef to);

    /** Called when the method has returned. Throws if it has an {@link #obstacle}. */
    void finish();

    /** Returns why the undo needs an operator, or an empty string. */
    String obstacle();

    /** A call or a delivery that is decided when all of the method's messages are known. */
    record Message(GeneratedRef to, Object content, Runnable send) {
        ActorEndpoint receiver() {
            return (ActorEndpoint) to.target();
        }
    }
}
