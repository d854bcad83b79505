package dev.casty.runtime.durable.effects.stream;

import dev.casty.ActorStoppedException;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.durable.Persistence;
import dev.casty.runtime.durable.parts.StateParts;

/**
 * Answers an {@link EventRequest} in the emitter's turn. That needs no instance, writes nothing, and doesn't count as
 * activity for passivation.
 */
public final class EventReads {
    private EventReads() {}

    /**
     * Answers a request once everything that the reply reveals is durable.
     *
     * @param persistence null if the actor is not durable
     */
    public static void answer(Ask ask, String path, Persistence persistence, EventWatches watches) {
        if (!(ask.message() instanceof EventRequest.Read read)) {
            watches.deliver(ask);
        } else if (!persistence.isLoaded()) {
            ask.fail(() -> new ActorStoppedException(path + " has no state in memory", null, false));
        } else {
            var parts = persistence.state().partsIfAny();
            var log = (parts != null && parts.hasEvents() ? parts : new StateParts()).events();
            var renewal = watches.open(path);
            var page = EventPage.of(log, read.after(), renewal);
            persistence
                    .effects()
                    .whenDurable(
                            page != null
                                    ? ask.replyEffect(page)
                                    : new LogRead(
                                            ask,
                                            read.after(),
                                            log.window().copy(),
                                            EventPage.keepOf(log),
                                            renewal,
                                            persistence.storedCopies(),
                                            watches.callbacks()));
        }
    }
}
