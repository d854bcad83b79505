package dev.casty.schedule;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * The progress of a {@link Schedule}, as its actor last reported it to this process.
 *
 * @param cron the expression that applies, after any override
 * @param last the scheduled time of the latest run that has started
 * @param next the scheduled time of the next run, which is in the past while that run has to wait; empty if the
 *     schedule is paused
 * @param running whether the latest run has no result yet
 * @since 0.1.0
 */
public record ScheduleStatus(String name, Cron cron, Optional<Instant> last, Optional<Instant> next, boolean running) {
    /** Checks that no component is null. */
    public ScheduleStatus {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(cron, "cron");
        Objects.requireNonNull(last, "last");
        Objects.requireNonNull(next, "next");
    }
}
