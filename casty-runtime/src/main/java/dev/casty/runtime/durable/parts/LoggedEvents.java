package dev.casty.runtime.durable.parts;

import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.readmodel.StoredCopies;
import dev.casty.stream.EventPosition;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the {@linkplain StoredEvent#isPlaceholder placeholders} of a window by the events from the event log.
 *
 * <p>It reads the emitter's records backward, and takes the first one with each number. That skips events that were
 * emitted after the window was copied, those of other incarnations, and those that a restore has undone but left in the
 * log. If the log lacks an event, the result begins after it, so a reader fails instead of missing it.
 */
public final class LoggedEvents {
    private static final int MAX_PAGE = 1_000;
    /** Allows for the record before the window's first event, and for a few newer ones. */
    private static final int SPARE_RECORDS = 8;

    private final EventWindow window;
    private final Source source;
    private final Queue<LogRecord> unread = new ArrayDeque<>();
    private long lastId;
    private boolean isExhausted;

    /** The records of one emitter. */
    @FunctionalInterface
    public interface Source {
        /** Returns records with a lower id, newest first, or the newest ones if the id is 0. Empty at the end. */
        List<LogRecord> before(long id, int limit);
    }

    private LoggedEvents(EventWindow window, Source source) {
        this.window = window;
        this.source = source;
    }

    /** Returns the records of an actor in a running system, whether or not this release logs its events. Blocks. */
    public static Source sourceOf(String path, @Nullable StoredCopies copies) {
        var log = copies == null ? null : copies.log();
        return (id, limit) -> log == null ? List.of() : log.history(LogRecord.emitterOf(path), id, true, limit);
    }

    /** Returns the window that the actor would have if it had stored its events. They must be durable. Blocks. */
    public static EventWindow restore(EventWindow window, Source source) {
        return new LoggedEvents(window, source).restore();
    }

    private EventWindow restore() {
        var found = new ArrayDeque<StoredEvent>();
        int count = window.size();
        for (long bytes = 0; count > 0 && bytes <= EventWindow.MAX_BYTES; count--) {
            var stored = window.get(count - 1);
            var event = stored.isPlaceholder() ? find(window.positionAfter(count)) : stored;
            if (event == null) {
                break;
            }
            found.addFirst(event);
            bytes += event.size();
        }
        var base = withRun(window.positionAfter(count), found.peekFirst());
        var restored = new EventWindow(window.incarnation(), base, window.keep());
        found.forEach(restored::add);
        return restored;
    }

    /** Without a record, the next event's run is a safe guess: if that run has the position, it precedes that event. */
    private LogPosition withRun(LogPosition position, @Nullable StoredEvent next) {
        if (position.number() == 0 || position.run() != StoredEvent.UNKNOWN_RUN) {
            return position;
        }
        var logged = find(position);
        var sameRun = logged == null ? next : logged;
        return sameRun == null ? position : new LogPosition(position.incarnation(), sameRun.run(), position.number());
    }

    /** Returns the event at a position, whose run may be unknown. Each call must be for an earlier position. */
    private @Nullable StoredEvent find(LogPosition wanted) {
        for (var record = peek(); record != null; unread.remove(), record = peek()) {
            var position = LogPosition.of(new EventPosition(record.position()));
            if (position.incarnation() != wanted.incarnation()) {
                continue;
            }
            if (position.number() < wanted.number()) {
                return null;
            }
            if (position.number() == wanted.number()
                    && (wanted.run() == StoredEvent.UNKNOWN_RUN || wanted.run() == position.run())) {
                return new StoredEvent(
                        position.run(), new StoredMessage(record.type(), record.signature(), record.payload()));
            }
        }
        return null;
    }

    private @Nullable LogRecord peek() {
        if (unread.isEmpty() && !isExhausted) {
            var page = source.before(lastId, Math.min(MAX_PAGE, window.size() + SPARE_RECORDS));
            isExhausted = page.isEmpty();
            lastId = isExhausted ? lastId : page.getLast().id();
            unread.addAll(page);
        }
        return unread.peek();
    }
}
