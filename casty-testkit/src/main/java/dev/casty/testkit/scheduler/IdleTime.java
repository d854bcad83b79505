package dev.casty.testkit.scheduler;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Skips the time in which a simulated cluster would only exchange heartbeats. The clock of the cluster's protocols stands still on
 * all nodes at once, so no lease expires, while the actors' timers, reminders and clocks see the whole time.
 */
public final class IdleTime {
    /** Covers the longest timeout with which the protocols react to a fault. */
    private static final long SETTLE_NANOS = TimeUnit.MINUTES.toNanos(15);
    /** Lets work finish that a timer has started, even if it waits for the protocols. */
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long MIN_SKIP_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final EventQueue events;
    private long lastFault;
    private long quietSince;
    private long skipped;
    private boolean isEnabled;

    IdleTime(EventQueue events) {
        this.events = events;
    }

    public void recordFault(long now) {
        lastFault = now;
    }

    /** Runs a task that advances time by {@code nanos}. A short advance skips nothing. */
    public void whileAdvancing(long now, long nanos, Runnable advance) {
        isEnabled = nanos > SETTLE_NANOS;
        quietSince = now;
        try {
            advance.run();
        } finally {
            isEnabled = false;
        }
    }

    /** Postpones the periodic timers until the next other event, if that is far away, and returns by how much. */
    long skip(long now, LongSupplier nextDeadline) {
        if (!isEnabled
                || now - lastFault < SETTLE_NANOS
                || now - Math.max(quietSince, events.lastActivity()) < QUIET_NANOS) {
            return 0;
        }
        long nanos = Math.min(nextDeadline.getAsLong(), events.latestNextTime()) - now;
        if (nanos < MIN_SKIP_NANOS) {
            return 0;
        }
        events.postpone(nanos);
        skipped += nanos;
        quietSince = now + nanos;
        return nanos;
    }

    long skipped() {
        return skipped;
    }
}
