package dev.casty.runtime.durable.effects.context;

import dev.casty.runtime.time.Clock;
import dev.casty.telemetry.StuckEffect;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * The sagas on this node that can't continue by themselves. They needn't stay in memory: each reports itself again at an
 * interval, and one that doesn't has moved to another node. Thread-safe.
 */
public final class WaitingSagas {
    public static final Duration INTERVAL = Duration.ofMinutes(5);

    /** The reason of a saga that needs no operator. */
    public static final String LACKS_STEP =
            "another running release has a step that this one lacks. Finish the rollout, or roll it back";

    /** The reason of a saga that has gone on, or has ended, in spite of a doubt. */
    public static final String UNSETTLED =
            "may have left work half done. Check its dead letters, and resend or drop them";

    /** Precedes the path of such a saga, which may be waiting for another reason too. */
    private static final String UNSETTLED_KEY = "?";

    private static final Duration GRACE = Duration.ofMinutes(1);
    private static final int MAX_LISTED = 10_000;

    private final Clock clock;
    private final SequencedMap<String, Report> reports = new LinkedHashMap<>();

    private record Report(String path, String step, String reason, Instant since, long nanos) {
        /** A saga that waits for a release reports itself several times a minute. */
        Duration lifetime() {
            return reason.equals(LACKS_STEP) ? GRACE : INTERVAL.plus(GRACE);
        }

        StuckEffect describe(Instant now) {
            return new StuckEffect(
                    path,
                    path,
                    reason.equals(UNSETTLED) ? "a dead letter" : step.isEmpty() ? "its end" : "the step " + step,
                    0,
                    Duration.between(since, now),
                    reason);
        }
    }

    WaitingSagas(Clock clock) {
        this.clock = clock;
    }

    public synchronized void report(String path, String step, String reason, Instant since) {
        put(path, new Report(path, step, reason, since, clock.nanoTime()));
    }

    /** Lists a saga with a dead letter that an operator has to check. Returns whether it is new here. */
    public synchronized boolean reportUnsettled(String path, Instant since) {
        return put(UNSETTLED_KEY + path, new Report(path, "", UNSETTLED, since, clock.nanoTime()));
    }

    public synchronized void settle(String path) {
        reports.remove(UNSETTLED_KEY + path);
    }

    private boolean put(String key, Report report) {
        boolean isNew = reports.putLast(key, report) == null;
        if (reports.size() > MAX_LISTED) {
            reports.pollFirstEntry();
        }
        return isNew;
    }

    public synchronized boolean contains(String path) {
        return reports.containsKey(path);
    }

    public synchronized void remove(String path) {
        reports.remove(path);
    }

    /** Returns the sagas as stuck effects, oldest first. */
    synchronized List<StuckEffect> stuck() {
        reports.values()
                .removeIf(each ->
                        clock.nanoTime() - each.nanos() > each.lifetime().toNanos());
        return reports.values().stream()
                .sorted(Comparator.comparing(Report::since))
                .map(each -> each.describe(clock.instant()))
                .toList();
    }

    static String awaitedBy(StuckEffect saga) {
        return switch (saga.lastCause()) {
            case LACKS_STEP -> "a release that has their next step";
            case UNSETTLED -> "an operator to check their dead letters";
            default -> "an operator";
        };
    }
}
