package dev.casty.dashboard.metrics;

import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Counts latencies in logarithmic buckets. Unlike percentiles, the counts of several nodes or intervals can be added.
 * Bucket {@code i} ends at 2<sup>i/4</sup> microseconds, so a percentile is at most 19% too high. Thread-safe.
 */
final class LatencyHistogram {
    /** The last bucket begins at about an hour, and has no upper bound. */
    static final int BUCKETS = 128;

    private static final double BUCKETS_PER_LOG = 4 / Math.log(2);

    private final AtomicIntegerArray counts = new AtomicIntegerArray(BUCKETS);

    void record(long nanos) {
        double micros = Math.max(1, nanos / 1e3);
        counts.incrementAndGet(Math.min(BUCKETS - 1, (int) Math.ceil(Math.log(micros) * BUCKETS_PER_LOG)));
    }

    /** Returns the counts, and resets them. */
    int[] drain() {
        var drained = new int[BUCKETS];
        for (int i = 0; i < BUCKETS; i++) {
            drained[i] = counts.getAndSet(i, 0);
        }
        return drained;
    }
}
