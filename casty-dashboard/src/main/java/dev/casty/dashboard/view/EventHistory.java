package dev.casty.dashboard.view;

import static dev.casty.dashboard.web.Json.array;
import static dev.casty.dashboard.web.Json.object;

import dev.casty.ActorSystem;
import dev.casty.Cancellable;
import dev.casty.SystemEvent;
import dev.casty.dashboard.web.Json;
import dev.casty.spi.Operation;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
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

    private static final Comparator<RecordedEvent> NEWEST_FIRST =
            Comparator.comparingLong(RecordedEvent::time).reversed();

    private final Map<Kind, SequencedMap<List<String>, RecordedEvent>> recent = new EnumMap<>(Kind.class);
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
                case SystemEvent.DeadLetter _ -> DEAD_LETTER;
                case SystemEvent.ActorFailed _ -> FAILURE;
                case SystemEvent.ActorGaveUp _ -> FAILURE;
                case SystemEvent.HookFailed _ -> FAILURE;
                default -> OTHER;
            };
        }
    }

    record Description(String what, String message, String details) {}

    /** An event, with the number of its occurrences and the times of the first and the latest. */
    record RecordedEvent(Kind kind, String path, Description description, long firstTime, long time, long count) {
        /** Returns the values that an event shares with its repetitions. */
        List<String> key() {
            return List.of(path, description.what, description.message);
        }

        RecordedEvent repeatedBy(RecordedEvent next) {
            return new RecordedEvent(kind, path, description, firstTime, next.time, count + 1);
        }

        Map<String, @Nullable Object> toJson() {
            return object(
                    "kind",
                    Json.label(kind),
                    "path",
                    path,
                    "what",
                    description.what,
                    "message",
                    description.message,
                    "details",
                    description.details,
                    "first",
                    firstTime,
                    "time",
                    time,
                    "count",
                    count);
        }
    }

    private record Slot(long number, Map<Kind, Long> counts) {

        Object toJson() {
            var json = object("time", number * SLOT.toMillis());
            for (var kind : Kind.values()) {
                json.put(Json.label(kind), counts.getOrDefault(kind, 0L));
            }
            return json;
        }
    }

    /** Subscribes to the system's events until {@link #close} is called. */
    EventHistory(ActorSystem system) {
        subscription = system.events().subscribe(SystemEvent.class, this::add);
    }

    private void add(SystemEvent event) {
        if (event instanceof SystemEvent.ActorRestarted) {
            return; // duplicates the preceding ActorFailed
        }
        // Describing the event runs application code, which must not run under the monitor.
        long now = System.currentTimeMillis();
        store(new RecordedEvent(Kind.of(event), event.path(), describe(event), now, now, 1));
    }

    private synchronized void store(RecordedEvent recorded) {
        count(recorded.kind, recorded.time);
        var sameKind = recent.computeIfAbsent(recorded.kind, _ -> new LinkedHashMap<>());
        sameKind.merge(recorded.key(), recorded, RecordedEvent::repeatedBy);
        if (sameKind.size() > MAX_EVENTS_PER_KIND) {
            sameKind.pollFirstEntry();
        }
    }

    private void count(Kind kind, long now) {
        long number = now / SLOT.toMillis();
        if (slots.isEmpty() || slots.getLast().number != number) {
            slots.addLast(new Slot(number, new EnumMap<>(Kind.class)));
            if (slots.size() > SLOTS) {
                slots.removeFirst();
            }
        }
        slots.getLast().counts.merge(kind, 1L, Long::sum);
    }

    private static Description describe(SystemEvent event) {
        return switch (event) {
            case SystemEvent.DeadLetter e -> new Description(e.reason(), nameOf(e.message()), "");
            case SystemEvent.Unhandled e ->
                new Description("no handler in its current behavior", nameOf(e.message()), "");
            case SystemEvent.ActorFailed e ->
                new Description(textOf(e.cause()), nameOf(e.message()), traceOf(e.cause()));
            case SystemEvent.ActorRestarted e -> new Description("restarted after " + textOf(e.cause()), "", "");
            case SystemEvent.ActorGaveUp e ->
                new Description("stopped by supervision: " + e.reason(), "", traceOf(e.cause()));
            case SystemEvent.HookFailed e ->
                new Description(e.hook() + " threw " + textOf(e.cause()), "", traceOf(e.cause()));
            case SystemEvent.MailboxHighWater _ ->
                new Description("its mailbox is growing faster than it handles messages", "", "");
            case SystemEvent.VersionOverwritten _ ->
                new Description("changes were lost: the other side of a partition wrote last", "", "");
            case SystemEvent.RequestShed e -> new Description("shed because of overload", nameOf(e.message()), "");
            case SystemEvent.EffectStuck e ->
                new Description(
                        "stuck on its way to " + e.effect().receiver(),
                        e.effect().message(),
                        e.effect().lastCause());
        };
    }

    private static String nameOf(@Nullable Object message) {
        return switch (message) {
            case null -> "";
            case Operation<?> operation -> operation.name(false);
            default -> ClassNames.of(message.getClass());
        };
    }

    private static String textOf(Throwable thrown) {
        try {
            var root = thrown;
            for (int depth = 0; depth < MAX_CAUSES && root.getCause() != null; depth++) {
                root = root.getCause();
            }
            var text = truncate(thrown.toString());
            return text.contains(truncate(root.toString())) ? text : text + "; caused by " + truncate(root.toString());
        } catch (RuntimeException | Error _) { // toString() is application code
            return thrown.getClass().getName();
        }
    }

    private static String traceOf(Throwable thrown) {
        var text = new StringWriter();
        try {
            thrown.printStackTrace(new PrintWriter(text, true));
        } catch (RuntimeException | Error _) {
            return thrown.getClass().getName();
        }
        return truncate(text.toString());
    }

    private static String truncate(String text) {
        return text.length() <= MAX_TEXT_LENGTH ? text : text.substring(0, MAX_TEXT_LENGTH) + "...";
    }

    /** Returns the recent failures that keep recurring, newest first. */
    synchronized List<RecordedEvent> recurringFailures() {
        long since = System.currentTimeMillis() - RECURRING_PERIOD.toMillis();
        return recent.getOrDefault(Kind.FAILURE, new LinkedHashMap<>()).reversed().values().stream()
                .filter(each -> each.count >= RECURRING_COUNT && each.time >= since)
                .sorted(NEWEST_FIRST)
                .toList();
    }

    /** Returns the recorded events, newest first. A non-empty path selects the events of one actor. */
    synchronized List<Map<String, @Nullable Object>> recent(String path) {
        return recent.values().stream()
                .flatMap(sameKind -> sameKind.reversed().values().stream())
                .filter(each -> path.isEmpty() || each.path.equals(path))
                .sorted(NEWEST_FIRST)
                .map(RecordedEvent::toJson)
                .toList();
    }

    /** Returns the event counts of the most recent non-empty time slots. */
    synchronized Map<String, @Nullable Object> counts() {
        return object("slot", SLOT, "slots", array(slots, Slot::toJson));
    }

    @Override
    public void close() {
        subscription.cancel();
    }
}
