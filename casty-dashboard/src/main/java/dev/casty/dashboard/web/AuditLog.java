package dev.casty.dashboard.web;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs who requested which repair, and its outcome. Values are written as JSON, so they can't forge a line. */
public final class AuditLog {
    private static final Logger LOG = LoggerFactory.getLogger("dev.casty.audit");

    /** Anyone can cause a refusal, so refusals must not be able to fill the log. */
    private static final int MAX_REFUSALS_PER_MINUTE = 20;

    private long minuteStartNanos = System.nanoTime();
    private long refusals;

    /** Logs a repair before it starts, so that a crash can't hide it. */
    public void requested(String job, String operator, Object request) {
        LOG.info("Repair {} requested by {}: {}", job, Json.write(operator), Json.write(request));
    }

    public void ended(String job, String operator, Object outcome) {
        LOG.info("Repair {} by {} ended: {}", job, Json.write(operator), Json.write(outcome));
    }

    void refused(String user, String reason) {
        long count = countRefusal();
        if (count <= MAX_REFUSALS_PER_MINUTE) {
            LOG.warn(
                    "Refused a repair by {}: {}{}",
                    user.isEmpty() ? "an unauthenticated client" : Json.write(user),
                    reason,
                    count < MAX_REFUSALS_PER_MINUTE ? "" : ". Further refusals will not be logged for up to a minute");
        }
    }

    private synchronized long countRefusal() {
        long now = System.nanoTime();
        if (now - minuteStartNanos > Duration.ofMinutes(1).toNanos()) {
            minuteStartNanos = now;
            refusals = 0;
        }
        return ++refusals;
    }
}
