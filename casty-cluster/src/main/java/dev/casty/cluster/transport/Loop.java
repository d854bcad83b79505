package dev.casty.cluster.transport;

import dev.casty.Cancellable;

/** A node's single-threaded event loop, which runs all of its protocol work. Its methods are thread-safe. */
public interface Loop {
    /** Runs a task after those submitted earlier. The task is dropped if the loop has ended. */
    void execute(Runnable task);

    /** Runs a task immediately if the caller is on this loop, and otherwise submits it like {@link #execute}. */
    default void dispatch(Runnable task) {
        if (isCurrent()) {
            task.run();
        } else {
            execute(task);
        }
    }

    /** Runs a task after a delay. The task is dropped if the loop has ended. */
    Cancellable schedule(long delayNanos, Runnable task);

    /** Returns whether the caller is running on this loop, and therefore must not block. */
    boolean isCurrent();

    /** Returns the time of a monotonic clock. */
    long nanoTime();

    /** Returns how long the machine is known to have been suspended, which {@link #nanoTime} may not include. */
    default long suspendedNanos() {
        return 0;
    }
}
