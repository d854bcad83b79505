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
public final class Burst {
    private static final ThreadLocal<@Nullable Burst> CURRENT = new ThreadLocal<>();
    /** Whether any batch has ever run. Not volatile, because a thread only needs to see its own write. */
    private static boolean inUse;

    private final Queue<Runnable> wakes = new ArrayDeque<>();

    /** Runs the deliveries, then the deferred wake-ups. */
    public void run(Runnable deliveries) {
        inUse = true;
        CURRENT.set(this);
        try {
            deliveries.run();
        } finally {
            CURRENT.remove();
            wake();
        }
    }

    private void wake() {
        // Poll one at a time: in a closed pool a woken task runs inline, and may add further wake-ups.
        for (var next = wakes.poll(); next != null; next = wakes.poll()) {
            next.run();
        }
    }

    /** Whether the current thread is in a batch. Callers check this to avoid allocating a task for {@link #wake}. */
    public static boolean isOpen() {
        return inUse && CURRENT.get() != null;
    }

    /** Runs a wake-up at the end of the current thread's batch, or immediately if there is no batch. */
    public static void wake(Runnable waking) {
        var current = inUse ? CURRENT.get() : null;
        if (current == null) {
            waking.run();
        } else {
            current.wakes.add(waking);
        }
    }

    /** Runs the wake-ups that the current thread's batch has deferred so far. */
    public static void wakeNow() {
        var current = CURRENT.get();
        if (current != null) {
            current.wake();
        }
    }
}
