package dev.casty.runtime.durable.effects.stream;

import dev.casty.runtime.durable.parts.EventWindow;
import dev.casty.runtime.durable.parts.LogPosition;
import dev.casty.stream.EventPositionException;

/**
 * A node's copy of an actor's newest events, which decides what follows a reader's position. It has at least the
 * bounds of the actor's log, so it never drops an event that the actor still stores. It uses no threads or clocks.
 */
final class EventMirror {
    private EventWindow window;
    private EventPage latest;

    EventMirror(EventPage first) {
        window = emptyWindow(first);
        latest = first;
        add(first);
    }

    private static EventWindow emptyWindow(EventPage page) {
        return new EventWindow(page.incarnation(), page.from(), page.keep());
    }

    /** Adds a page, which replaces the copy unless it continues it. */
    void add(EventPage page) {
        if (!page.from().equals(window.end())) {
            window = emptyWindow(page);
        }
        window.describe(page.incarnation(), page.keep());
        page.events().forEach(window::add);
        latest = page;
    }

    LogPosition end() {
        return window.end();
    }

    /** Whether the copy had all events when the latest page was read. */
    boolean isCaughtUp() {
        return window.end().equals(latest.newest());
    }

    /** Replaces a position that matches the start of several incarnations by the start of this one. */
    LogPosition pin(LogPosition position) {
        var incarnation = window.incarnation();
        return position.number() == 0 && incarnation.owns(position) ? incarnation.start() : position;
    }

    /**
     * Returns what follows a position.
     *
     * @param isFresh whether the latest page was requested after the reader had its position. An older page can't tell an
     *     invalid position from one that is newer than the page
     */
    Step after(LogPosition position, boolean isFresh) {
        int index = window.indexAfter(position);
        if (!isFresh && (index < 0 || position.number() == 0)) {
            return Step.Missing.CURRENT_EXTENT;
        } else if (index < 0) {
            return outside(position);
        } else if (index < window.size()) {
            return new Step.Next(
                    window.positionAfter(index + 1), window.get(index).message());
        }
        return window.incarnation().isDeleted() && isCaughtUp() ? new Step.Complete() : Step.Missing.NEWER_EVENTS;
    }

    /** Like {@link #after}, for a reader that may not use the events that only the actor's backlog has. */
    Step afterStored(LogPosition position, boolean isFresh) {
        var step = after(position, isFresh);
        return step instanceof Step.Next && position.number() < latest.oldest().number()
                ? isFresh ? outside(position) : Step.Missing.CURRENT_EXTENT
                : step;
    }

    private Step outside(LogPosition position) {
        var incarnation = window.incarnation();
        long number = position.number();
        if (incarnation.precedes(position)) {
            return Step.Missing.NEWER_EVENTS;
        } else if (number > 0 && position.equals(incarnation.predecessor())) {
            return new Step.Complete();
        } else if (!incarnation.owns(position)) {
            return invalid(position, "it belongs to another actor, or to an incarnation that no longer exists");
        } else if (number < latest.oldest().number()) {
            return invalid(
                    position,
                    "the reader has fallen behind, and the actor keeps only the events after number "
                            + latest.oldest().number());
        } else if (number < window.base().number()) {
            return Step.Missing.OLDER_EVENTS;
        } else if (number > window.end().number() && number <= latest.newest().number()) {
            return Step.Missing.NEWER_EVENTS;
        }
        return invalid(
                position, "the actor's state doesn't have that event, probably because it was restored or overwritten");
    }

    private Step invalid(LogPosition position, String reason) {
        return new Step.Failed(new EventPositionException("the events of "
                + latest.renewal().path() + " can't be read after " + position.toPublic() + ": " + reason
                + ". Load the actor's state again, and follow from its current position"));
    }
}
