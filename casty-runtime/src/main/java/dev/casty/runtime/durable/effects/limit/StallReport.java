package dev.casty.runtime.durable.effects.limit;

import dev.casty.Health;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.durable.effects.limit.grant.PermitReport;
import dev.casty.runtime.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reports a limit that makes no progress, as a health reason and in the log at growing intervals. Not thread-safe. */
final class StallReport {
    private static final long STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(PermitReport.STALL_MILLIS);
    private static final long MAX_LOG_INTERVAL_NANOS = TimeUnit.HOURS.toNanos(1);

    private final String limit;
    private final Clock clock;
    private final EventBus events;

    /** Null while the limit makes progress. */
    private @Nullable String cause;

    private long sinceNanos;
    private long nextLogNanos;

    StallReport(String limit, Clock clock, EventBus events) {
        this.limit = limit;
        this.clock = clock;
        this.events = events;
    }

    /** Notes the limiter's verdict that no attempt has ended for {@link PermitReport#STALL_MILLIS}. */
    void blocked(long waiting, int running) {
        observe("all of its permits are held by attempts that don't end", STALL_NANOS);
        long now = clock.nanoTime();
        if (now - nextLogNanos >= 0) {
            nextLogNanos = now + Math.min(now - sinceNanos, MAX_LOG_INTERVAL_NANOS);
            events.warn(
                    Limits.class,
                    text() + ". Deliveries that wait on this node: " + waiting + "; permits that it holds: " + running
                            + ". Give the limited work a timeout. Restarting a node frees its permits");
        }
    }

    /** Notes that a report has failed, which the caller logs. */
    void unavailable() {
        observe("the actor that grants its permits is unavailable", 0);
    }

    private void observe(String current, long ageNanos) {
        if (cause == null) {
            sinceNanos = clock.nanoTime() - ageNanos;
            nextLogNanos = sinceNanos + STALL_NANOS;
        }
        cause = current;
    }

    void clear() {
        cause = null;
    }

    Optional<Health.Reason> health() {
        var age = Duration.ofNanos(clock.nanoTime() - sinceNanos);
        return cause == null || age.toNanos() < STALL_NANOS
                ? Optional.empty()
                : Optional.of(Health.Reason.warning(text(), clock.instant().minus(age)));
    }

    private String text() {
        return "the limit " + limit + " makes no progress, because " + cause;
    }
}
