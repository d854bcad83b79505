package dev.casty.runtime.time;

import dev.casty.Cancellable;

/** Runs delayed tasks and tracks timeouts. */
public interface Scheduler {
    /**
     * Runs {@code task} once, after {@code delayNanos}, on the scheduler's thread. The task must be short and must not
     * block. With a delay of zero or less it runs as soon as possible, still on that thread.
     */
    Cancellable schedule(long delayNanos, Runnable task);

    /** Like {@link #schedule}, but the task may run up to 5% late, and after tasks that are due later. */
    default Cancellable scheduleApproximately(long delayNanos, Runnable task) {
        return schedule(delayNanos, task);
    }

    /**
     * Expires an operation when its timeout has passed, and never earlier. An implementation may be up to 5% late if
     * that makes cancellation cheaper.
     */
    default void expire(Expiring expiring) {
        var scheduled = schedule(expiring.timeoutNanos(), expiring::expire);
        expiring.registeredAt(index -> scheduled.cancel(), 0);
    }

    /** Shuts down after the pending tasks have run, so that callers of unanswered asks still get their timeouts. */
    void shutdown();

    /**
     * Like {@link #schedule}, for a periodic check that is expected to find nothing before {@code dueNanos} have passed. A simulation
     * that skips idle time may postpone the check until then.
     */
    default Cancellable scheduleCheck(long delayNanos, long dueNanos, Runnable task) {
        return schedule(delayNanos, task);
    }
}
