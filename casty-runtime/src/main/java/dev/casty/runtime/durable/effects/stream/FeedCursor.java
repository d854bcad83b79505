package dev.casty.runtime.durable.effects.stream;

import dev.casty.annotation.End;
import dev.casty.runtime.actor.subscription.EventCursor;
import dev.casty.runtime.durable.parts.LogPosition;
import dev.casty.runtime.durable.parts.StoredMessage;
import java.util.function.BooleanSupplier;
import jdk.jfr.Event;

/** An actor's position in an {@link EventFeed}. Unlike an {@link EventSubscription}, it needs no task of its own. */
record FeedCursor(EventFeed.Reader reader, EventDecoder decoder, BooleanSupplier isSystemClosed)
        implements EventCursor {
    /** A subscription ends with its system as a timer does, without a last message. */
    @Override
    public Next next() {
        return switch (reader.next(true)) {
            case Step.Next(var position, var event) -> decode(position, event);
            case Step.Failed(var cause) -> isSystemClosed.getAsBoolean() ? new None() : new End(cause);
            case Step.Complete() -> new End(null);
            case Step.Missing _ -> new None();
        };
    }

    private Next decode(LogPosition position, StoredMessage event) {
        try {
            return new Event(decoder.decode(position, event));
        } catch (RuntimeException e) { // from a codec, or from the constructor of the event
            return new End(e);
        }
    }

    @Override
    public void close() {
        reader.leave();
    }
}
