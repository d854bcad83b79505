package dev.casty.runtime.actor.telemetry;

import dev.casty.telemetry.ClassTags;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.Measure;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts the dead letters, calls, {@code once} requests, shed requests and events of each durable actor class. Thread-safe. */
public final class EffectCounters {
    private static final Measure DEAD = Measure.count(
            "casty.effects.failed", "messages", "Deliveries, replies and reminders that were dead-lettered.");
    private static final Measure CALLS =
            Measure.count("casty.calls", "calls", "Results of the actors' calls: done, refused or unknown.");
    private static final Measure REQUESTS = Measure.count(
            "casty.once.requests", "requests", "Attempts of once requests: handled, repeated or conflict.");
    private static final Measure SHED = Measure.count(
            "casty.shed.requests", "requests", "Asks, calls and transactions that were dropped because of overload.");
    private static final Measure EVENTS =
            Measure.count("casty.events", "events", "Emitted events, including those that a failure rolled back.");
    private static final Measure IGNORED = Measure.count(
            "casty.ignored.components",
            "messages",
            "Messages from other nodes with a value in a component that this release doesn't know.");
    private static final Measure READERS =
            Measure.level("casty.event.readers", "readers", "Subscribers to event streams in this system.");

    /** A quantity that is counted for each actor class. */
    public enum Count {
        DEAD_LETTERS(DEAD, ""),
        CALLS_DONE(CALLS, "done"),
        CALLS_REFUSED(CALLS, "refused"),
        CALLS_UNKNOWN(CALLS, "unknown"),
        REQUESTS_HANDLED(REQUESTS, "handled"),
        REQUESTS_REPEATED(REQUESTS, "repeated"),
        REQUESTS_IN_CONFLICT(REQUESTS, "conflict"),
        SHED_REQUESTS(SHED, ""),
        EMITTED_EVENTS(EVENTS, ""),
        IGNORED_COMPONENTS(IGNORED, ""),
        EVENT_READERS(READERS, "");

        @SuppressWarnings("ImmutableEnumChecker") // a record of strings
        private final Measure measure;

        private final String outcome;

        Count(Measure measure, String outcome) {
            this.measure = measure;
            this.outcome = outcome;
        }

        private Figure of(String actor, double value) {
            return outcome.isEmpty()
                    ? measure.of("actor", actor, value)
                    : new Figure(measure, Map.of("actor", actor, "outcome", outcome), value);
        }
    }

    private final Map<Class<?>, Map<Count, LongAdder>> byActor = new ConcurrentHashMap<>();
    private final ClassTags tags;

    EffectCounters(ClassTags tags) {
        this.tags = tags;
    }

    /** Reports the counts of a class from now on, so that the first increment shows as a change from zero. */
    public void include(Class<?> actor) {
        byActor.computeIfAbsent(actor, this::newCounts);
    }

    public void add(Class<?> actor, Count count, int amount) {
        var counts = byActor.get(actor);
        if (counts == null) {
            counts = byActor.computeIfAbsent(actor, this::newCounts);
        }
        Objects.requireNonNull(counts.get(count)).add(amount);
    }

    private Map<Count, LongAdder> newCounts(Class<?> actor) {
        tags.add(actor);
        var counts = new EnumMap<Count, LongAdder>(Count.class);
        for (var each : Count.values()) {
            counts.put(each, new LongAdder());
        }
        return counts;
    }

    List<Figure> figures() {
        var figures = new ArrayList<Figure>();
        byActor.forEach((actor, counts) ->
                counts.forEach((count, sum) -> figures.add(count.of(tags.of(actor), sum.doubleValue()))));
        return figures;
    }
}
