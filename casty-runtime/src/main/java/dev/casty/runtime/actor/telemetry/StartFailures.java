package dev.casty.runtime.actor.telemetry;

import dev.casty.Health;
import dev.casty.runtime.time.Clock;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.Measure;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * The actors whose last attempt to start in this system has failed. An actor is forgotten when it starts, or an hour
 * after that attempt, because it may since have started on another node or have been deleted. Thread-safe.
 */
public final class StartFailures {
    private static final Measure UNSTARTABLE = Measure.level(
            "casty.unstartable.actors",
            "actors",
            "Actors that failed to start within the last hour and have not started since; at most 10,000.");

    private static final long RETENTION_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final int MAX_ACTORS = 10_000;

    private final Clock clock;
    /** By path, in the order of the last attempts. */
    private final SequencedMap<String, Failure> failures = new LinkedHashMap<>();

    private volatile boolean isEmpty = true;

    private record Failure(Class<?> actor, Instant since, long lastNanos) {}

    StartFailures(Clock clock) {
        this.clock = clock;
    }

    public synchronized void add(String path, Class<?> actor) {
        var earlier = failures.remove(path);
        failures.put(path, new Failure(actor, earlier == null ? clock.instant() : earlier.since(), clock.nanoTime()));
        removeOld();
    }

    /** Whether no actor has to be {@linkplain #remove removed} when it starts. Takes no lock. */
    boolean isEmpty() {
        return isEmpty;
    }

    synchronized void remove(String path) {
        failures.remove(path);
        isEmpty = failures.isEmpty();
    }

    private void removeOld() {
        long now = clock.nanoTime();
        while (failures.size() > MAX_ACTORS
                || (!failures.isEmpty()
                        && now - failures.firstEntry().getValue().lastNanos() > RETENTION_NANOS)) {
            failures.pollFirstEntry();
        }
        isEmpty = failures.isEmpty();
    }

    synchronized Figure figure() {
        removeOld();
        return UNSTARTABLE.of(failures.size());
    }

    /** Returns a warning if any actor can't start. It leaves out the cause, because health reports are often public. */
    public synchronized Optional<Health.Reason> health() {
        removeOld();
        return failures.values().stream()
                .map(Failure::since)
                .min(Instant::compareTo)
                .map(since -> Health.Reason.warning(
                        "actors that can't start: " + failures.size() + ". The latest is "
                                + failures.lastEntry().getKey() + ", a "
                                + failures.lastEntry().getValue().actor().getSimpleName() + "; the log has the cause",
                        since));
    }
}
