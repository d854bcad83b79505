package dev.casty.runtime.dispatch;

import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Defers the wake-ups that a batch of deliveries causes until the batch ends, for example for all messages in one
 * network read. A receiver that was woken by the first message would compete with the delivering thread for each
 * further one, and park in between. With many asks in flight between two nodes, that costs a quarter of the time.
 *
 * <p>Not thread-safe. A batch should deliver only data that has already arrived, because receivers may stay parked
 * until it ends.
 */
public final class WakeUpBatch {
    private static final ThreadLocal<@Nullable WakeUpBatch> CURRENT = new ThreadLocal<>();
    /** Whether any batch has ever run. Not volatile, because a thread only needs to see its own write. */
    private static boolean inUse;

    private final Queue<Runnable> deferred = new ArrayDeque<>();

    /** Runs the deliveries, then the deferred wake-ups. */
    public void run(Runnable deliveries) {
        inUse = true;
        CURRENT.set(this);
        try {
            deliveries.run();
        } finally {
            CURRENT.remove();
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
        return inUse && CURRENT.get() != null;
    }

    /** Runs a wake-up at the end of the current thread's batch, or immediately if there is no batch. */
    public static void wake(Runnable wakeUp) {
        var current = inUse ? CURRENT.get() : null;
        if (current == null) {
            wakeUp.run();
        } else {
            current.deferred.add(wakeUp);
        }
    }

    /** Runs the wake-ups that the current thread's batch has deferred so far. */
    public static void flushCurrent() {
        var current = CURRENT.get();
        if (current != null) {
            current.flush();
        }
    }
}
