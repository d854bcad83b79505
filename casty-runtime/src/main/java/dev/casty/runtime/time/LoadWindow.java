package dev.casty.runtime.time;

import java.util.concurrent.TimeUnit;

/**
 * Limits the loads in flight while they slow each other down. Without a limit, a flood of activations queues in the journal, where
 * nothing can be shed, and each state arrives after its ask has timed out. Not thread-safe.
 *
 * <p>There is no limit until a load is <i>slow</i>: it has taken a good part of its caller's timeout, and twice as long as the fastest
 * one. A burst, or a journal that is always slow, is therefore not held back. Each slow load then lowers the limit by one, and
 * each other load raises it. The limit ends when no load is left.
 */
public final class LoadWindow {
    private static final int MIN_LOADS = 16;
    private static final int UNLIMITED = Integer.MAX_VALUE;

    /** A load may take this fraction of its caller's timeout. */
    private static final int TIMEOUT_FRACTION = 8;

    /** After this long without a completion, the loads in flight may be waiting for an activation that is queued. */
    public static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A slow load counts as recent for a few times this many others. */
    private static final int DECAY = 32;

    private int limit = UNLIMITED;
    private long fastestNanos = Long.MAX_VALUE;
    private long lastCompletionNanos;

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
        return nowNanos - lastCompletionNanos > STALL_NANOS;
    }

    /** Returns the time that a request must have left to be worth a load, which is 0 while there is no limit. */
    public long requiredNanos() {
        return limit == UNLIMITED ? 0 : slowestNanos + slowestNanos / 2;
    }

    /** Notes the age of the oldest load in flight. A journal that reads in batches reports a slow one too late. */
    public void checkOldest(long ageNanos, int loads) {
        if (isSlow(ageNanos)) {
            limit = Math.max(MIN_LOADS, Math.min(limit, loads));
        }
    }

    private boolean isSlow(long nanos) {
        return nanos > timeoutNanos / TIMEOUT_FRACTION && nanos / 2 > fastestNanos;
    }

    /** Notes a completed load. {@code loads} includes it. */
    public void completed(long tookNanos, long callersTimeoutNanos, int loads, long nowNanos) {
        timeoutNanos = callersTimeoutNanos;
        lastCompletionNanos = nowNanos;
        fastestNanos = Math.min(fastestNanos, tookNanos);
        slowestNanos = Math.max(tookNanos, slowestNanos - slowestNanos / DECAY);
        if (isSlow(tookNanos)) {
            limit = Math.max(MIN_LOADS, Math.min(limit, loads) - 1);
        } else if (limit != UNLIMITED) {
            limit++;
        }
    }

    /** Called when no activation waits or loads. */
    public void reset() {
        limit = UNLIMITED;
        fastestNanos = Long.MAX_VALUE;
        slowestNanos = 0;
    }
}
