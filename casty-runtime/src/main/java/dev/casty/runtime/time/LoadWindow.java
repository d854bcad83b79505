package dev.casty.runtime.time;

import java.util.concurrent.TimeUnit;

/**
 * Limits the loads in flight once the journal can't complete them in time. Without a limit, a flood of activations queues in the
 * journal, where nothing can be shed, and each state arrives after its ask has timed out. Not thread-safe.
 *
 * <p>There is no limit until the loads in flight exceed the {@link LoadCapacity}. Latency alone proves nothing, because a distant or
 * erratic journal may have capacity to spare. From then on, each <i>slow</i> load lowers the limit, and each other load raises
 * it. A load is slow if it takes a good part of its caller's timeout, and much longer than one that doesn't queue. The limit ends when no
 * load is left.
 */
public final class LoadWindow {
    /** So few loads don't queue, so they show the journal's own latency. */
    private static final int MIN_LOADS = 16;

    private static final double UNLIMITED = Double.POSITIVE_INFINITY;
    private static final double SMALL_STEP = 0.25;

    /** A load may take this fraction of its caller's timeout. */
    private static final int TIMEOUT_FRACTION = 8;

    /** After this long without a completion, the loads in flight may be waiting for an activation that is queued. */
    public static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Or after this many times the slowest recent load, because the batches of an overloaded journal keep growing. */
    private static final int STALL_FACTOR = 4;

    /** A slow load counts as recent for a few times this many others. */
    private static final int DECAY = 32;

    private final LoadCapacity capacity = new LoadCapacity();

    private double limit = UNLIMITED;
    private long lastCompletionNanos;

    /** The last time at which more than the minimum of loads were in flight. */
    private long lastQueuedNanos;

    /** The time of a load that doesn't queue. */
    private long baselineNanos = Long.MAX_VALUE;

    /** The timeout for which the latest load was made. */
    private long timeoutNanos;

    /** The time of the slowest recent load. */
    private long slowestNanos;

    public LoadWindow() {}

    public boolean isFull(int loads) {
        return loads >= limit;
    }

    /** Only meaningful while the window is full. */
    public boolean isStalled(long nowNanos) {
        return nowNanos - lastCompletionNanos > Math.max(STALL_NANOS, STALL_FACTOR * slowestNanos);
    }

    /** Returns the time that a request must have left to be worth a load, which is 0 while there is no limit. */
    public long requiredNanos() {
        return limit == UNLIMITED ? 0 : slowestNanos + slowestNanos / 2;
    }

    /** Notes that an activation needs a load, while this many are in flight. */
    public void requested(int loads, long nowNanos) {
        if (limit == UNLIMITED && loads > MIN_LOADS && capacity.isExceededBy(loads, timeoutNanos, nowNanos)) {
            limit = loads;
        }
    }

    /** Notes a completed load. {@code loads} includes it. */
    public void completed(long tookNanos, long callersTimeoutNanos, int loads, long nowNanos) {
        timeoutNanos = callersTimeoutNanos;
        lastCompletionNanos = nowNanos;
        lastQueuedNanos = loads > MIN_LOADS ? nowNanos : lastQueuedNanos;
        slowestNanos = Math.max(tookNanos, slowestNanos - slowestNanos / DECAY);
        boolean hasNotQueued = limit == MIN_LOADS && tookNanos <= nowNanos - lastQueuedNanos;
        baselineNanos = hasNotQueued ? tookNanos : Math.min(baselineNanos, tookNanos);
        capacity.completed(isSlow(tookNanos), timeoutNanos, nowNanos);
        if (hasNotQueued && tookNanos > timeoutNanos / 2) {
            reset(); // an ask may wait for half of its timeout, so no limit would help
        } else if (limit != UNLIMITED) {
            limit = Math.max(MIN_LOADS, nextLimit(tookNanos, loads));
        }
    }

    /** Moves in small steps near the target, because a change shows only in the loads that start after it. */
    private double nextLimit(long tookNanos, int loads) {
        if (isSlow(tookNanos)) {
            return Math.min(limit, loads) - (tookNanos > timeoutNanos / 2 ? 1 : SMALL_STEP);
        }
        return limit + SMALL_STEP;
    }

    /** Queueing may double the baseline, but should leave a load well below half of the timeout. */
    private boolean isSlow(long nanos) {
        long allowed = Math.min(baselineNanos, Math.max(0, timeoutNanos / 2 - baselineNanos) / 2);
        return nanos > timeoutNanos / TIMEOUT_FRACTION && nanos - baselineNanos > allowed;
    }

    /** Called when no activation waits or loads. */
    public void reset() {
        limit = UNLIMITED;
        baselineNanos = Long.MAX_VALUE;
        slowestNanos = 0;
        capacity.endSeries();
    }
}
