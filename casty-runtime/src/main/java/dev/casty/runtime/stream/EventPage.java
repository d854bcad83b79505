package dev.casty.runtime.stream;

import dev.casty.runtime.durable.parts.EventWindow;
import dev.casty.runtime.durable.parts.Incarnation;
import dev.casty.runtime.durable.parts.LogPosition;
import dev.casty.runtime.durable.parts.StoredEvent;
import java.util.List;

/**
 * The reply to a read: some consecutive events, and the extent of all that the actor has.
 *
 * @param from the position before the page's first event
 * @param oldest the position before the actor's oldest event
 * @param newest the position of the actor's newest event
 * @param renewal the request that waits for events after {@code newest}
 * @param isLocal whether the actor is in the reader's system
 */
record EventPage(
        Incarnation incarnation,
        int keep,
        LogPosition from,
        List<StoredEvent> events,
        LogPosition oldest,
        LogPosition newest,
        EventRequest.Wait renewal,
        boolean isLocal) {
    private static final int MAX_BYTES = 32 << 10;

    static EventPage of(EventWindow log, LogPosition after, EventRequest.Wait renewal) {
        int index = Math.max(0, log.indexAfter(after));
        return new EventPage(
                log.incarnation(),
                log.keep(),
                log.positionAfter(index),
                log.slice(index, MAX_BYTES),
                log.base(),
                log.end(),
                renewal,
                true);
    }
}
