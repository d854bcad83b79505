package dev.casty.runtime.durable.parts;

import org.jspecify.annotations.Nullable;

/**
 * Keeps an actor's events in memory for readers that were caught up, even if its {@link EventLog} drops them. A reader's
 * next request waits in the mailbox, so a burst would otherwise overtake it, however fast the reader is. Never stored.
 * Confined to the actor's thread.
 */
public final class EventBacklog {
    private static final int MAX_EVENTS = 100_000;
    private static final int MAX_BYTES = 8 << 20;
    private static final long NONE = Long.MAX_VALUE;

    /** Ends with the log's newest event. Null while no reader needs a backlog. */
    private @Nullable EventWindow events;

    /** The lowest event number that a reader has been at since the last trim. */
    private long oldestNeeded = NONE;

    EventBacklog() {}

    /** Notes that a reader may ask for the events after a position. */
    public void keepAfter(LogPosition position) {
        oldestNeeded = Math.min(oldestNeeded, position.number());
    }

    /** Adds an event, before it is added to the log. */
    void add(StoredEvent event, EventWindow log) {
        if (events == null && oldestNeeded != NONE) {
            events = new EventWindow(log.incarnation(), log.end(), MAX_EVENTS, MAX_BYTES);
        }
        if (events != null) {
            events.add(event);
        }
    }

    /** Forgets the events, because the log has started over. */
    void clear() {
        events = null;
    }

    /** Returns the number of events that it has. */
    public int size() {
        return events == null ? 0 : events.size();
    }

    /** Returns the window from which to read after a position: this backlog if only it has the events, or the log. */
    public EventWindow windowFor(LogPosition after, EventWindow log) {
        if (events == null) {
            return log;
        }
        boolean isInBacklog = events.indexAfter(after) >= 0;
        if (isInBacklog) {
            keepAfter(after);
        }
        return isInBacklog && !log.hasEventsAfter(after) ? events : log;
    }

    /** Drops the events that no reader has needed since the last call. Returns whether the backlog is still in use. */
    public boolean trim() {
        boolean isInUse = oldestNeeded != NONE;
        if (!isInUse) {
            events = null;
        } else if (events != null) {
            events.dropUpTo(oldestNeeded);
        }
        oldestNeeded = NONE;
        return isInUse;
    }
}
