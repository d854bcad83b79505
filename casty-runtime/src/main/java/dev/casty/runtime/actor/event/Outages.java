package dev.casty.runtime.actor.event;

import dev.casty.Cancellable;
import dev.casty.SystemEvent;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.time.Clock;
import dev.casty.runtime.time.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Groups the failures that repeat during an outage by actor class and cause, so that the log has the first failure, a
 * summary at growing intervals, and the end. An outage ends when it has had no failure for a minute, which is longer
 * than the default backoff. Thread-safe.
 */
final class Outages {
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long FIRST_SUMMARY_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final long MAX_SUMMARY_INTERVAL_NANOS = TimeUnit.HOURS.toNanos(1);
    /** Failures with further causes are logged one by one. */
    private static final int MAX_OUTAGES = 1_000;

    private static final int MAX_CAUSE_LENGTH = 500;

    private final Clock clock;
    private final @Nullable Scheduler scheduler;
    private final Consumer<Summary> log;
    private final Map<Key, Outage> open = new LinkedHashMap<>();
    private boolean isClosed;

    /** The course of an outage so far. {@code duration} is the time from its first failure to its last. */
    record Summary(Class<?> actor, long failures, Duration duration, String lastCause, boolean hasEnded) {}

    private record Key(Class<?> actor, RepeatedFailure kind, FailureOrigin origin) {}

    private static final class Outage {
        final long sinceNanos;
        long lastNanos;
        long summaryNanos;
        long failures;
        String lastCause = "";
        boolean hasStoppedActor;
        Cancellable check = () -> {};

        Outage(long nowNanos) {
            sinceNanos = nowNanos;
            summaryNanos = nowNanos + FIRST_SUMMARY_NANOS;
        }
    }

    /** {@code log} is called on the scheduler's thread. Without a scheduler, no failure is summarized. */
    Outages(Clock clock, @Nullable Scheduler scheduler, Consumer<Summary> log) {
        this.clock = clock;
        this.scheduler = scheduler;
        this.log = log;
    }

    /** Counts a failure, and returns its number within its outage, or 0 if it can't be summarized. */
    long count(Class<?> actor, RepeatedFailure kind, FailureOrigin origin, String cause) {
        var key = new Key(actor, kind, origin);
        var text = Descriptions.abbreviate(cause, MAX_CAUSE_LENGTH);
        synchronized (this) {
            var outage = open.get(key);
            if (outage == null) {
                if (scheduler == null || isClosed || open.size() == MAX_OUTAGES) {
                    return 0;
                }
                outage = new Outage(clock.nanoTime());
                open.put(key, outage);
                outage.check = scheduler.schedule(QUIET_NANOS, () -> check(key));
            }
            outage.lastNanos = clock.nanoTime();
            outage.lastCause = text;
            return ++outage.failures;
        }
    }

    /** Whether an event is a consequence of an outage that needs no line of its own. */
    boolean explains(SystemEvent event, @Nullable Class<?> actor) {
        return switch (event) {
            case SystemEvent.ActorRestarted restart -> explainsRestart(restart, FailureOrigin.of(restart.cause()));
            case SystemEvent.ActorGaveUp stop -> explainsStop(actor, FailureOrigin.of(stop.cause()));
            default -> false;
        };
    }

    /** The class doesn't matter, because siblings restart together. */
    private synchronized boolean explainsRestart(SystemEvent.ActorRestarted restart, FailureOrigin origin) {
        return open.keySet().stream()
                .anyMatch(key -> key.origin().equals(origin)
                        && (restart.restarts() == 0 || key.kind() == RepeatedFailure.START));
    }

    /** The first actor that is stopped gets a line. */
    private synchronized boolean explainsStop(@Nullable Class<?> actor, FailureOrigin origin) {
        for (var each : open.entrySet()) {
            if (each.getKey().actor() == actor && each.getKey().origin().equals(origin)) {
                boolean wasLogged = each.getValue().hasStoppedActor;
                each.getValue().hasStoppedActor = true;
                return wasLogged;
            }
        }
        return false;
    }

    private void check(Key key) {
        var summary = summarize(key);
        if (summary != null && summary.failures() > 1) {
            log.accept(summary);
        }
    }

    private synchronized @Nullable Summary summarize(Key key) {
        var outage = open.get(key);
        if (outage == null) {
            return null;
        }
        long now = clock.nanoTime();
        long untilQuiet = outage.lastNanos + QUIET_NANOS - now;
        if (untilQuiet <= 0) {
            open.remove(key);
            return summary(key, outage, true);
        }
        outage.check = Objects.requireNonNull(scheduler).schedule(untilQuiet, () -> check(key));
        if (now - outage.summaryNanos < 0) {
            return null;
        }
        outage.summaryNanos = now + Math.min(now - outage.sinceNanos, MAX_SUMMARY_INTERVAL_NANOS);
        return summary(key, outage, false);
    }

    private static Summary summary(Key key, Outage outage, boolean hasEnded) {
        var duration = Duration.ofNanos(outage.lastNanos - outage.sinceNanos);
        return new Summary(key.actor(), outage.failures, duration, outage.lastCause, hasEnded);
    }

    /** Cancels the timers, and returns the outages that have failures that were not logged. */
    synchronized List<Summary> close() {
        isClosed = true;
        var unfinished = new ArrayList<Summary>();
        open.forEach((key, outage) -> {
            outage.check.cancel();
            if (outage.failures > 1) {
                unfinished.add(summary(key, outage, false));
            }
        });
        open.clear();
        return unfinished;
    }
}
