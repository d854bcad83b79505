package dev.casty.runtime.time;

/**
 * Estimates how many loads a journal completes within a timeout. That is only known while loads queue, which shows as an unbroken
 * series of slow ones. Not thread-safe.
 */
final class LoadCapacity {
    /** A rate is measured for at least this fraction of the timeout, because a journal may complete its loads in batches. */
    private static final int SAMPLE_FRACTION = 8;

    /** A rising latency lowers the rate of completions a little, even without a queue. */
    private static final double TOLERANCE = 1.125;

    // The completions in two consecutive periods of one timeout each.
    private long periodStartNanos;
    private int inThisPeriod;
    private int inLastPeriod;

    // The latest load that was not slow, and the completions per timeout until then.
    private long lastFastNanos;
    private double rateBeforeSeries;

    private long seriesStartNanos;
    private long inSeries;

    void completed(boolean isSlow, long timeoutNanos, long nowNanos) {
        long elapsed = nowNanos - periodStartNanos;
        if (inThisPeriod == 0 || elapsed >= timeoutNanos) {
            inLastPeriod = elapsed / 2 < timeoutNanos ? inThisPeriod : 0;
            inThisPeriod = 0;
            periodStartNanos = nowNanos;
        }
        inThisPeriod++;
        if (isSlow) {
            seriesStartNanos = inSeries == 0 ? nowNanos : seriesStartNanos;
            inSeries++;
        } else {
            inSeries = 0;
            lastFastNanos = nowNanos;
            rateBeforeSeries = Math.max(inLastPeriod, rate(inThisPeriod, nowNanos - periodStartNanos, timeoutNanos));
        }
    }

    /**
     * Whether the last of this many loads would complete after its timeout. A sudden rise in latency interrupts the completions
     * without a queue, so the loads must exceed what the journal has recently managed before that too.
     */
    boolean isExceededBy(int loads, long timeoutNanos, long nowNanos) {
        return inSeries > 0
                && nowNanos - seriesStartNanos > timeoutNanos / SAMPLE_FRACTION
                && loads > TOLERANCE * rate(inSeries, nowNanos - lastFastNanos, timeoutNanos)
                && (loads > rateBeforeSeries || (nowNanos - seriesStartNanos) / 2 > timeoutNanos)
                && loads > Math.max(inThisPeriod, inLastPeriod);
    }

    private static double rate(long completions, long elapsedNanos, long timeoutNanos) {
        return (double) completions * timeoutNanos / Math.max(elapsedNanos, timeoutNanos / SAMPLE_FRACTION + 1);
    }

    /** Called when the journal is idle, so that the pause doesn't count as a low rate. */
    void endSeries() {
        inSeries = 0;
    }
}
