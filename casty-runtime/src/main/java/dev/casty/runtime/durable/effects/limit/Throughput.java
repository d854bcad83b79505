package dev.casty.runtime.durable.effects.limit;

import dev.casty.spi.LimitSettings;
import java.util.concurrent.TimeUnit;

/** Measures how fast one node gets the permits of a limit, and how long its attempts take. Not thread-safe. */
final class Throughput {
    private static final long MIN_WINDOW_MILLIS = TimeUnit.MINUTES.toMillis(1);

    /** The window must span several periods, because each period's permits may be granted at once. */
    private static final int PERIODS_PER_WINDOW = 10;

    /** The weight of the latest attempt in the moving average is the inverse of this. */
    private static final int SMOOTHING = 8;

    private double waitedMillis;
    private double permits;
    private long attemptNanos;

    /** Records a span of time in which work has waited, and the permits that were granted at its end. */
    void granted(LimitSettings limit, int count, long nanos) {
        waitedMillis += nanos / 1e6;
        permits += count;
        if (waitedMillis > Math.max((double) MIN_WINDOW_MILLIS, (double) PERIODS_PER_WINDOW * limit.periodMillis())) {
            waitedMillis /= 2;
            permits /= 2;
        }
    }

    /** Returns the expected time between two permits. */
    double intervalMillis(LimitSettings limit) {
        return Math.max(shortestMillis(limit), waitedMillis / Math.max(1, permits));
    }

    /** Returns the time between two permits at the limit's full rate, or zero if it has no rate. */
    static double shortestMillis(LimitSettings limit) {
        return limit.starts() == 0 ? 0 : (double) limit.periodMillis() / limit.starts();
    }

    void attemptEnded(long nanos) {
        attemptNanos = attemptNanos == 0 ? nanos : attemptNanos + (nanos - attemptNanos) / SMOOTHING;
    }

    /** Returns the typical duration of an attempt. */
    long attemptNanos() {
        return attemptNanos;
    }
}
