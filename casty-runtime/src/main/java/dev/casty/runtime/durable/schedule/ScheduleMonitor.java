package dev.casty.runtime.durable.schedule;

import dev.casty.Cancellable;
import dev.casty.Health;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.timer.Timers;
import dev.casty.runtime.dispatch.Completions;
import dev.casty.runtime.time.ExponentialBackoff;
import dev.casty.schedule.ScheduleStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One node's watch on one schedule. It tells the schedule's actor to check, which starts a new schedule and applies a
 * changed expression, and keeps the answer for meters and health. It asks again just after each scheduled time, and
 * with a backoff while a run is open or the actor doesn't answer. Thread-safe.
 */
final class ScheduleMonitor {
    private static final Duration MIN_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);

    /** The pause is measured in elapsed time, so this bounds the effect of a change of the wall clock. */
    private static final Duration MAX_PAUSE = Duration.ofHours(1);

    private static final Duration QUIET_TIME = Duration.ofMinutes(1);

    /** Covers a time server's corrections and the skew between two nodes. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

    private final String name;
    private final ScheduleActorType.Ref actor;
    private final Platform platform;
    private final ExponentialBackoff backoff = new ExponentialBackoff(MIN_PAUSE, MAX_BACKOFF);
    private Cancellable timer = () -> {};

    /** Identifies the latest request. The outcomes of earlier ones are ignored. */
    private long request;

    private boolean isClosed;
    private @Nullable ScheduleReport report;
    private Health.@Nullable Reason failure;

    ScheduleMonitor(String name, ScheduleActorType.Ref actor, Platform platform) {
        this.name = name;
        this.actor = actor;
        this.platform = platform;
    }

    /** Asks from another thread, because the route to a clustered actor may block. */
    synchronized void check() {
        timer.cancel();
        long number = ++request;
        if (!isClosed) {
            platform.callbacks().execute(() -> {
                var _ = actor.ensure().whenComplete((answer, cause) -> answered(number, answer, cause));
            });
        }
    }

    private synchronized void answered(long number, @Nullable ScheduleReport answer, @Nullable Throwable cause) {
        if (number != request || isClosed) {
            return;
        }
        if (answer != null) {
            if (report == null || !report.status().last().equals(answer.status().last())) {
                backoff.reset();
            }
            report = answer;
            failure = null;
        } else if (cause != null) {
            failure = Health.Reason.warning(
                    "the schedule " + name + " can't be checked, so its runs may be waiting: "
                            + Completions.unwrap(cause).getMessage(),
                    failure == null ? now() : failure.since());
        }
        timer = platform.scheduler().schedule(pauseNanos(answer), this::check);
    }

    private long pauseNanos(@Nullable ScheduleReport answer) {
        if (answer == null || answer.status().running()) {
            return backoff.nextNanos();
        }
        backoff.reset();
        var now = now();
        var untilNext = answer.status()
                .next()
                .map(next -> Duration.between(now, next).plus(MIN_PAUSE))
                .orElse(MAX_PAUSE);
        return Math.clamp(Timers.nanos(untilNext), MIN_PAUSE.toNanos(), MAX_PAUSE.toNanos());
    }

    private Instant now() {
        return platform.clock().instant();
    }

    synchronized Optional<ScheduleStatus> status() {
        return Optional.ofNullable(report).map(ScheduleReport::status);
    }

    /** Returns empty until the actor has answered, because an unknown value is not zero. */
    synchronized Optional<Duration> overdue() {
        var now = now();
        return Optional.ofNullable(report)
                .map(known -> known.oldestOpen()
                        .filter(now::isAfter)
                        .map(time -> Duration.between(time, now))
                        .orElse(Duration.ZERO));
    }

    synchronized Optional<Health.Reason> health() {
        var now = now();
        if (failure != null && !failure.since().plus(QUIET_TIME).isAfter(now)) {
            return Optional.of(failure);
        } else if (report != null && report.until().isAfter(now.plus(CLOCK_TOLERANCE))) {
            return Optional.of(Health.Reason.warning(
                    "the schedule " + name + " doesn't run until " + report.until() + ", because a clock has already"
                            + " shown that time. If that clock was wrong, rename the schedule to start it from now",
                    now));
        }
        return Optional.empty();
    }

    synchronized void close() {
        isClosed = true;
        timer.cancel();
    }
}
