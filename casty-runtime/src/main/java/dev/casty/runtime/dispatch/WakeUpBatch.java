package dev.casty.runtime.dispatch;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Defers the wake-ups that a batch of deliveries causes until the batch ends, for example for all messages in one
 * network read. A receiver that was woken by the first message would compete with the delivering thread for each
 * further one, and park in between. With many asks in flight between two nodes, that costs a quarter of the time.
 *
 * <p>Not thread-safe. A batch should deliver only data that has already arrived, because receivers may stay parked
 * until it ends.
 */
public final class WakeUpBatch {
    private static final ScopedValue<WakeUpBatch> CURRENT = ScopedValue.newInstance();
    /** Whether any batch has ever run. Not volatile, because a thread only needs to see its own write. */
    private static boolean inUse;

    private final Queue<Runnable> deferred = new ArrayDeque<>();

    /** Runs the deliveries, then the deferred wake-ups. */
    public void run(Runnable deliveries) {
        inUse = true;
        try {
            ScopedValue.where(CURRENT, this).run(deliveries);
        } finally {
            flush();
        }
    }

    private void flush() {
        // Poll one at a time: in a closed pool a woken task runs inline, and may add further wake-ups.
        for (var next = deferred.poll(); next != null; next = deferred.poll()) {
            next.run();
        }
    }

    /** Whether the current thread is in a batch. Callers check this to avoid allocating a task for {@link #flush}. */
    public static boolean isOpen() {
        return inUse && CURRENT.isBound();
    }

    /** Runs a wake-up at the end of the current thread's batch, or immediately if there is no batch. */
    public static void wake(Runnable wakeUp) {
        if (isOpen()) {
            CURRENT.get().deferred.add(wakeUp);
        } else {
            wakeUp.run();
        }
    }

    /** Runs the wake-ups that the current thread's batch has deferred so far. */
    public static void flushCurrent() {
        if (isOpen()) {
            CURRENT.get().flush();
        }
    }
}
