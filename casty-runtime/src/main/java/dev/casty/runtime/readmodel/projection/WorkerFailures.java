package dev.casty.runtime.readmodel.projection;

import dev.casty.Cancellable;
import dev.casty.inspect.EffectReport;
import dev.casty.runtime.actor.retry.RetryPolicy;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.effects.context.FailureTracker;
import dev.casty.runtime.durable.effects.context.SystemEffects;
import dev.casty.runtime.time.RateLimit;
import dev.casty.runtime.time.Scheduler;
import dev.casty.spi.Projector;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports why one worker of a projection makes no progress, as a failing effect that becomes stuck after a minute. A timer
 * notices an attempt that neither fails nor returns. Thread-safe.
 */
final class WorkerFailures {
    private static final String KEY = "next event";
    private static final int MAX_ERROR_LENGTH = 1_000;
    private static final long BLOCKED_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Projector projection;
    private final int worker;
    private final SystemEffects effects;
    private final Scheduler scheduler;
    private final FailureTracker tracker;
    private final Logger log;
    private final RateLimit batchWarnings = new RateLimit(1, Duration.ofMinutes(1));

    /** The event that the tracked failure is about, if it is about one. */
    private @Nullable PendingEvent reported;

    /** Whether {@link #reported} has failed as the first event of its transaction, so that only it would be skipped. */
    private boolean isSkippable;

    /** Set while an attempt is running. */
    private @Nullable Cancellable watchdog;

    private @Nullable PendingEvent current;
    private long lastProgressNanos;

    WorkerFailures(Projector projection, int worker, SystemEffects effects, Scheduler scheduler) {
        this.projection = projection;
        this.worker = worker;
        this.effects = effects;
        this.scheduler = scheduler;
        tracker = new FailureTracker("the event log", projection.projectionClass(), effects, List.of());
        log = LoggerFactory.getLogger(projection.projectionClass());
    }

    // ---- blocked attempts

    synchronized void beginAttempt() {
        current = null;
        lastProgressNanos = now();
        watchdog = scheduler.schedule(BLOCKED_NANOS, this::checkProgress);
    }

    synchronized void handling(PendingEvent event) {
        current = event;
        lastProgressNanos = now();
        var failing = tracker.isEmpty() ? null : tracker.of(KEY);
        if (failing != null && failing.attempts().total() == 0) {
            clear();
        }
    }

    synchronized void endAttempt() {
        if (watchdog != null) {
            watchdog.cancel();
            watchdog = null;
        }
    }

    /** Returns whether an attempt is running that has not reached its first event. */
    synchronized boolean isWaitingToBegin() {
        return watchdog != null && current == null;
    }

    private synchronized void checkProgress() {
        if (watchdog == null) {
            return;
        }
        long remaining = lastProgressNanos + BLOCKED_NANOS - now();
        if (remaining <= 0) {
            blocked(
                    current,
                    current == null
                            ? "its transaction has not begun. It may be waiting for a connection of the pool"
                            : "its handler or its commit has not returned. It may be waiting for a lock, whose holder"
                                    + " pg_blocking_pids shows");
        }
        watchdog.cancel();
        watchdog = scheduler.schedule(remaining > 0 ? remaining : BLOCKED_NANOS, this::checkProgress);
    }

    synchronized void blockedByWriter() {
        blocked(null, "a transaction that writes to the event log has not ended, and may commit an earlier event");
    }

    private void blocked(@Nullable PendingEvent event, String cause) {
        if (!tracker.isFailing(KEY)) {
            reported = event;
            isSkippable = false;
            tracker.unanswered(subject(), lastProgressNanos, cause);
        }
    }

    // ---- failures

    /** Records the failure of a transaction's first event, or of one without events, and returns the text for the status. */
    synchronized String failed(@Nullable PendingEvent event, Throwable cause) {
        if (event != null && reported != null && event.id() != reported.id()) {
            clear();
        }
        reported = event;
        isSkippable = event != null;
        var subject = subject();
        if (tracker.failed(subject, RetryPolicy.EXTERNAL, false, cause).total() == 1) {
            log.warn(
                    "The projection {} failed on {}. Later events wait while it is retried",
                    projection.name(),
                    subject.message(),
                    cause);
        }
        return Descriptions.abbreviate(subject.message() + ": " + Descriptions.withRootCause(cause), MAX_ERROR_LENGTH);
    }

    private FailureTracker.Subject subject() {
        return new FailureTracker.Subject(
                KEY, "the projection " + projection.name(), reported == null ? "the next event" : reported.toString());
    }

    void batchRecovered(Throwable cause) {
        if (batchWarnings.take(now()) >= 0) {
            log.warn(
                    "A batch of the projection {} failed, but its events have succeeded in smaller batches. If this"
                            + " repeats, lower its batchSize",
                    projection.name(),
                    cause);
        }
    }

    synchronized void clear() {
        reported = null;
        isSkippable = false;
        tracker.clear(KEY);
    }

    long waitNanos() {
        return tracker.waitNanos(KEY);
    }

    // ---- for operators

    synchronized Optional<EffectReport> report(String node) {
        return Optional.ofNullable(tracker.of(KEY))
                .map(failing -> new EffectReport(
                        ProjectionRepairs.pathOf(projection.name()),
                        projection.projectionClass().getSimpleName(),
                        node,
                        effectId(),
                        EffectReport.Kind.EVENT,
                        EffectReport.Status.FAILING,
                        ProjectionRepairs.pathOf(projection.name()),
                        reported == null ? "" : reported.simpleType(),
                        effects.clock()
                                .instant()
                                .minusNanos(now() - failing.attempts().sinceNanos()),
                        failing.attempts().total(),
                        Descriptions.abbreviate(
                                failing.subject().message() + ": " + failing.lastCause(), MAX_ERROR_LENGTH)));
    }

    private String effectId() {
        return (reported == null ? "next" : "event-" + reported.id()) + "-partition-" + worker;
    }

    synchronized boolean has(String effectId) {
        return tracker.isFailing(KEY) && effectId().equals(effectId);
    }

    /** Returns the event of an effect, or null unless that event has failed by itself. */
    synchronized @Nullable PendingEvent skippable(String effectId) {
        return has(effectId) && isSkippable ? reported : null;
    }

    synchronized void clear(String effectId) {
        if (has(effectId)) {
            clear();
        }
    }

    void endBackoff() {
        tracker.endBackoff(KEY);
    }

    void close() {
        endAttempt();
        tracker.close(true);
    }

    private long now() {
        return effects.clock().nanoTime();
    }
}
