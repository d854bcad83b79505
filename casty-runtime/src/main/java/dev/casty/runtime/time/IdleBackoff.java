package dev.casty.runtime.time;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Paces a poll that rarely finds anything. The pause is a tenth of the time since the last activity, within bounds, so
 * work that another process adds is delayed in proportion to how long there was none. Thread-safe.
 */
public final class IdleBackoff {
    private static final int IDLE_TIME_PER_PAUSE = 10;

    private final long minNanos;
    private final long maxNanos;
    private final LongSupplier nanoTime;
    private volatile long lastActivity;

    public IdleBackoff(Duration min, Duration max, LongSupplier nanoTime) {
        minNanos = min.toNanos();
        maxNanos = max.toNanos();
        this.nanoTime = nanoTime;
        lastActivity = nanoTime.getAsLong();
    }

    public long pauseNanos() {
        return Math.clamp((nanoTime.getAsLong() - lastActivity) / IDLE_TIME_PER_PAUSE, minNanos, maxNanos);
    }

    /** Returns to the shortest pause. Returns true if it had grown, in which case the caller should end the current one. */
    public boolean reset() {
        long now = nanoTime.getAsLong();
        long idleNanos = now - lastActivity;
        if (idleNanos > minNanos) { // busy threads would otherwise contend for the field
            lastActivity = now;
        }
        return idleNanos / IDLE_TIME_PER_PAUSE > minNanos;
    }
}
