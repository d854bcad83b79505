package dev.casty.dashboard.view;

import static dev.casty.dashboard.web.Json.object;

import dev.casty.ActorSystem;
import dev.casty.Cancellable;
import dev.casty.SystemEvent;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Records recent failures, dead letters and other system events for the dashboard, and counts them over time. Identical
 * events are merged, and each kind has its own limit so that a flood of one kind can't evict the others.
 */
final class EventHistory implements AutoCloseable {
    private static final int MAX_EVENTS_PER_KIND = 200;

    private static final Duration SLOT = Duration.ofSeconds(10);
    /** One hour of history. */
    private static final int SLOTS = 360;

    private static final int MAX_TEXT_LENGTH = 8_000;
    private static final int MAX_CAUSES = 20;

    /** The default restart limit. An actor that fails this often probably has a persistent fault. */
    private static final int RECURRING_COUNT = 3;

    private static final Duration RECURRING_PERIOD = Duration.ofMinutes(10);

    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Kind, Deque<RecordedEvent>> recent = new EnumMap<>(Kind.class);
    /** Event counts per time slot, oldest first. */
    private final Deque<Slot> slots = new ArrayDeque<>();

    private final Cancellable subscription;

    /** The categories by which the page groups events. */
    enum Kind {
        FAILURE,
        DEAD_LETTER,
        OTHER;

        static Kind of(SystemEvent event) {
            return switch (event) {
                case SystemEvent.DeadLetter e -> DEAD_LETTER;
                case SystemEvent.ActorFailed e -> FAILURE;
                case SystemEvent.ActorGaveUp e -> FAILURE;
                case SystemEvent.HookFailed e -> FAILURE;
                default -> OTHER;
            };
        }

        String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** An event, with the number of its occurrences and the times of the first and the latest. */
    private static final class RecordedEvent {
        private final Kind kind;
        private final String path;
        private final String description;
        private final String message;
        private final String details;
        private final long firstTime;
        private long time;
        private long count;

        RecordedEvent(Kind kind, String path, String description, String message, String details, long time) {
            this.kind = kind;
            this.path = path;
            this.description = description;
            this.message = message;
            this.details = details;
            this.firstTime = time;
            this.time = time;
            count = 1;
        }

        boolean isSameAs(RecordedEvent other) {
            return path.equals(other.path) && description.equals(other.description) && message.equals(other.message);
        }

        Map<String, @Nullable Object> toJson() {
            return object(
                    "kind", kind.label(),
                    "path", path,
                    "what", description,
                    "message", message,
                    "details", details,
                    "first", firstTime,
                    "time", time,
                    "count", count);
        }
    }

    record RecurringFailure(String path, String description, String message, long count, long lastMillis) {}

    private static final class Slot {
        private final long number;
        private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);

        Slot(long number) {
            this.number = number;
        }

        long count(Kind kind) {
            return counts.getOrDefault(kind, 0L);
        }
    }

    /** Subscribes to the system's events until {@link #close} is called. */
    EventHistory(ActorSystem system) {
        for (var kind : Kind.values()) {
            recent.put(kind, new ArrayDeque<>());
        }
        subscription = system.events().subscribe(SystemEvent.class, this::add);
    }

    private void add(SystemEvent event) {
        if (event instanceof SystemEvent.ActorRestarted) {
            return; // duplicates the preceding ActorFailed
        }
        long now = System.currentTimeMillis();
        var kind = Kind.of(event);
        lock.lock();
        try {
            count(kind, now);
            var recorded = describe(kind, event, now);
            var sameKind = recent.get(kind);
            if (sameKind == null) {
                return;
            }
            for (var each : sameKind) {
                if (each.isSameAs(recorded)) {
                    each.count++;
                    each.time = now;
                    return;
                }
            }
            sameKind.addFirst(recorded);
            if (sameKind.size() > MAX_EVENTS_PER_KIND) {
                sameKind.removeLast();
            }
        } finally {
            lock.unlock();
        }
    }

    private void count(Kind kind, long now) {
        long number = now / SLOT.toMillis();
        if (slots.isEmpty() || slots.getLast().number != number) {
            slots.addLast(new Slot(number));
            if (slots.size() > SLOTS) {
                slots.removeFirst();
            }
        }
        slots.getLast().counts.merge(kind, 1L, Long::sum);
    }

    private static RecordedEvent describe(Kind kind, SystemEvent event, long now) {
        return switch (event) {
            case SystemEvent.DeadLetter e ->
                new RecordedEvent(kind, e.path(), e.reason(), nameOf(e.message()), "", now);
            case SystemEvent.Unhandled e ->
                new RecordedEvent(kind, e.path(), "no handler in its current behavior", nameOf(e.message()), "", now);
            case SystemEvent.ActorFailed e ->
                new RecordedEvent(kind, e.path(), textOf(e.cause()), nameOf(e.message()), traceOf(e.cause()), now);
            case SystemEvent.ActorRestarted e ->
                new RecordedEvent(kind, e.path(), "restarted after " + textOf(e.cause()), "", "", now);
            case SystemEvent.ActorGaveUp e ->
                new RecordedEvent(kind, e.path(), "stopped by supervision: " + e.reason(), "", traceOf(e.cause()), now);
            case SystemEvent.HookFailed e ->
                new RecordedEvent(
                        kind, e.path(), e.hook() + " threw " + textOf(e.cause()), "", traceOf(e.cause()), now);
            case SystemEvent.MailboxHighWater e ->
                new RecordedEvent(
                        kind, e.path(), "its mailbox is growing faster than it handles messages", "", "", now);
            case SystemEvent.VersionOverwritten e ->
                new RecordedEvent(
                        kind, e.path(), "changes were lost: the other side of a partition wrote last", "", "", now);
        };
    }

    private static String nameOf(@Nullable Object message) {
        return message == null ? "" : ClassNames.of(message.getClass());
    }

    private static String textOf(Throwable thrown) {
        try {
            var root = thrown;
            for (int depth = 0; depth < MAX_CAUSES && root.getCause() != null; depth++) {
                root = root.getCause();
            }
            var text = truncate(thrown.toString());
            return text.contains(truncate(root.toString())) ? text : text + "; caused by " + truncate(root.toString());
        } catch (RuntimeException | Error e) { // toString() is application code
            return thrown.getClass().getName();
        }
    }

    private static String traceOf(Throwable thrown) {
        var text = new StringWriter();
        try {
            thrown.printStackTrace(new PrintWriter(text, true));
        } catch (RuntimeException | Error e) {
            return thrown.getClass().getName();
        }
        return truncate(text.toString());
    }

    private static String truncate(String text) {
        return text.length() <= MAX_TEXT_LENGTH ? text : text.substring(0, MAX_TEXT_LENGTH) + "...";
    }

    /** Returns the recent failures that keep recurring, newest first. */
    List<RecurringFailure> recurringFailures() {
        long since = System.currentTimeMillis() - RECURRING_PERIOD.toMillis();
        lock.lock();
        try {
            return recent.getOrDefault(Kind.FAILURE, new ArrayDeque<>()).stream()
                    .filter(each -> each.count >= RECURRING_COUNT && each.time >= since)
                    .sorted(Comparator.comparingLong((RecordedEvent each) -> each.time)
                            .reversed())
                    .map(each -> new RecurringFailure(each.path, each.description, each.message, each.count, each.time))
                    .toList();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the recorded events, newest first. A non-empty path selects the events of one actor. */
    List<Map<String, @Nullable Object>> recent(String path) {
        var all = new ArrayList<RecordedEvent>();
        lock.lock();
        try {
            recent.values().forEach(all::addAll);
            return all.stream()
                    .filter(each -> path.isEmpty() || each.path.equals(path))
                    .sorted(Comparator.comparingLong((RecordedEvent each) -> each.time)
                            .reversed())
                    .map(RecordedEvent::toJson)
                    .toList();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the event counts of the most recent non-empty time slots. */
    Map<String, @Nullable Object> counts() {
        lock.lock();
        try {
            var times = slots.stream()
                    .map(each -> object(
                            "time", each.number * SLOT.toMillis(),
                            "failure", each.count(Kind.FAILURE),
                            "dead-letter", each.count(Kind.DEAD_LETTER),
                            "other", each.count(Kind.OTHER)))
                    .toList();
            return object("slot", SLOT, "slots", times);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        subscription.cancel();
    }
}
