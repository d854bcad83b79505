package dev.casty.runtime.durable.effects;

import dev.casty.UnhandledMessageException;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.runtime.actor.turn.Receiver;
import dev.casty.runtime.durable.effects.context.Activation;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A delivery, a call or a {@code once} request that a durable actor has admitted. Confined to the actor's thread. */
abstract class ReceivedEffect extends Envelope implements Input {
    final Activation activation;

    /** The latest attempt, which gets the answer. */
    Ask ask;

    ReceivedEffect(Activation activation, Ask ask) {
        this.activation = activation;
        this.ask = ask;
    }

    @Override
    public final Object message() {
        return ask.message();
    }

    @Override
    public final @Nullable ObservedMessage observed() {
        return ask.observed();
    }

    @Override
    public final Optional<String> deliveryId() {
        return ask.deliveryId();
    }

    /** Returns what the sender is told if the handler has thrown or is missing. */
    static AskFailure failureOf(Receiver actor, Throwable cause) {
        return cause instanceof UnhandledMessageException unhandled ? () -> unhandled : actor.failureFor(cause);
    }
}
