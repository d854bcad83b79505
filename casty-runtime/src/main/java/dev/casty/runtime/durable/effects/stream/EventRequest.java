package dev.casty.runtime.durable.effects.stream;

import dev.casty.UnhandledMessageException;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.RuntimeRequest;
import dev.casty.runtime.durable.parts.LogPosition;

/** A message with which a node asks for an actor's events. The runtime answers it without calling a handler. */
public sealed interface EventRequest extends RuntimeRequest {
    /**
     * Asks for the {@link EventPage} after a position, or for the oldest events if the actor lacks that position.
     *
     * @param createsActor whether a keyed actor in a cluster may be created for this read. That is only tried if the actor
     *     has neither a state nor a tombstone, so that a reader doesn't bring a deleted actor back
     */
    record Read(LogPosition after, boolean createsActor) implements EventRequest {}

    /** Waits for a watch to end. The reply is true if it has ended, and false if the wait has to be renewed. */
    record Wait(String path, long watchId) implements EventRequest {}

    @Override
    default void answerWithoutState(Ask ask, String path) {
        ask.fail(() -> new UnhandledMessageException(
                path + " has no events, because it is not durable: it is a fake, or was spawned with durable(false)",
                false));
    }

    @Override
    default boolean needsInstance() {
        return false;
    }
}
