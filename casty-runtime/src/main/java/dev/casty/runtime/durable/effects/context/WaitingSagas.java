package dev.casty.runtime.durable.effects.context;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import dev.casty.runtime.time.Clock;
import dev.casty.telemetry.StuckEffect;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The sagas on this node that can't continue by themselves. They needn't stay in memory: each reports itself again at an
 * interval, and one that doesn't has moved to another node. Thread-safe.
 */
public final class WaitingSagas {
    public static final Duration INTERVAL = Duration.ofMinutes(5);

    /** The reasons for which a saga is listed. */
    public enum Wait {
        /** It needs no operator, because another release can continue it. */
        RELEASE("a release that has their next step"),
        OPERATOR("an operator"),
        /** It has gone on, or has ended, in spite of a doubt. It may be waiting for something else too. */
        CHECK("an operator to check their dead letters");

        private final String description;

        Wait(String description) {
            this.description = description;
        }

        String description() {
            return description;
        }
    }

    private static final Duration GRACE = Duration.ofMinutes(1);
    private static final int MAX_LISTED = 10_000;

    private final Clock clock;
    private final SequencedMap<Key, Report> reports = new LinkedHashMap<>();

    private record Key(String path, boolean isCheck) {}

    private record Report(String path, Wait awaited, String step, String reason, Instant since, long nanos) {
        /** A saga that waits for a release reports itself several times a minute. */
        Duration lifetime() {
            return awaited == Wait.RELEASE ? GRACE : INTERVAL.plus(GRACE);
        }

        StuckEffect describe(Instant now) {
            return new StuckEffect(
                    path,
                    path,
                    awaited == Wait.CHECK ? "a dead letter" : step.isEmpty() ? "its end" : "the step " + step,
                    0,
                    Duration.between(since, now),
                    reason);
        }
    }

    WaitingSagas(Clock clock) {
        this.clock = clock;
    }

    /** Lists a saga, or renews its entry. Returns whether that is new here. */
    public synchronized boolean report(String path, Wait awaited, String step, String reason, Instant since) {
        var report = new Report(path, awaited, step, reason, since, clock.nanoTime());
        boolean isNew = reports.putLast(new Key(path, awaited == Wait.CHECK), report) == null;
        if (reports.size() > MAX_LISTED) {
            reports.pollFirstEntry();
        }
        return isNew;
    }

    /** Removes a saga's entry for a {@link Wait#CHECK}. */
    public synchronized void settle(String path) {
        reports.remove(new Key(path, true));
    }

    /** Whether a saga is listed as unable to continue. */
    public synchronized boolean contains(String path) {
        return reports.containsKey(new Key(path, false));
    }

    public synchronized void remove(String path) {
        reports.remove(new Key(path, false));
    }

    /** Returns the sagas as stuck effects, oldest first. */
    synchronized List<StuckEffect> stuck() {
        return current().map(each -> each.describe(clock.instant())).toList();
    }

    /** Like {@link #stuck}, grouped by reason. */
    synchronized Map<Wait, List<StuckEffect>> byWait() {
        return current()
                .collect(groupingBy(
                        Report::awaited, TreeMap::new, mapping(each -> each.describe(clock.instant()), toList())));
    }

    private Stream<Report> current() {
        reports.values()
                .removeIf(each ->
                        clock.nanoTime() - each.nanos() > each.lifetime().toNanos());
        return reports.values().stream().sorted(Comparator.comparing(Report::since));
    }
}
