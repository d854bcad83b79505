package dev.casty.runtime.durable.effects.stream;

import dev.casty.runtime.durable.parts.EventLog;
import dev.casty.runtime.durable.parts.EventWindow;
import dev.casty.runtime.durable.parts.Incarnation;
import dev.casty.runtime.durable.parts.LogPosition;
import dev.casty.runtime.durable.parts.StoredEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The reply to a read: some consecutive events, and the extent of all that the actor has.
 *
 * @param keep how many events a copy must hold, which is more than the actor stores while it has a backlog
 * @param from the position before the page's first event
 * @param oldest the position before the oldest event that the actor stores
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

    /** Returns null if the page has to be read from the event log. */
    static @Nullable EventPage of(EventLog log, LogPosition after, EventRequest.Wait renewal) {
        var stored = log.window();
        var source = log.backlog().windowFor(after, stored);
        return source.hasPlaceholdersFrom(Math.max(0, source.indexAfter(after)))
                ? null
                : of(stored, source, after, keepOf(log), renewal);
    }

    static int keepOf(EventLog log) {
        return Math.max(log.window().keep(), log.backlog().size());
    }

    /** Returns the page from {@code source}, which is either the stored window or the backlog. */
    static EventPage of(
            EventWindow stored, EventWindow source, LogPosition after, int keep, EventRequest.Wait renewal) {
        int index = Math.max(0, source.indexAfter(after));
        return new EventPage(
                stored.incarnation(),
                keep,
                source.positionAfter(index),
                source.slice(index, MAX_BYTES),
                stored.baseBySizesOf(source),
                stored.end(),
                renewal,
                true);
    }
}
