package dev.casty.runtime.dispatch;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * A worker's local task queue: a bounded ring buffer that only its owner fills, and from which both the owner and
 * thieves take. It is FIFO, like the run queue of Go's scheduler, so that no actor on a busy worker starves.
 *
 * <p>A slot keeps its reference until it is reused or the owner clears it. A consumer can't do that, because the owner
 * may already have refilled it.
 */
final class RunQueue {
    static final int CAPACITY = 256;
    private static final int MASK = CAPACITY - 1;

    private static final VarHandle HEAD;
    private static final VarHandle TAIL;
    private static final VarHandle SLOT = MethodHandles.arrayElementVarHandle(Object[].class);

    static {
        try {
            var lookup = MethodHandles.lookup();
            HEAD = lookup.findVarHandle(RunQueue.class, "head", int.class);
            TAIL = lookup.findVarHandle(RunQueue.class, "tail", int.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** Holds tasks. See {@link Worker#next} for why the type is {@code Object}. */
    private final Object[] slots = new Object[CAPACITY];

    private volatile int head;
    private volatile int tail;

    /** The tail when the slots were last cleared. Confined to the owner. */
    private int cleared;

    /** Appends a task, or returns false if the ring is full. Only the owner may call this. */
    boolean offer(Task task) {
        int end = (int) TAIL.get(this);
        if (end - (int) HEAD.getAcquire(this) >= CAPACITY) {
            return false;
        }
        SLOT.setOpaque(slots, end & MASK, task);
        // Volatile, not release: the owner next checks for idle workers, which check this queue before they park.
        TAIL.setVolatile(this, end + 1);
        return true;
    }

    /** Removes the first task, or returns null. Thread-safe. */
    @Nullable
    Task poll() {
        while (true) {
            int start = (int) HEAD.getAcquire(this);
            // Volatile, not acquire: a thread that has just detached the owner must see any task that the owner added.
            if (tail - start <= 0) {
                return null;
            }
            Object task = SLOT.getOpaque(slots, start & MASK);
            if (HEAD.compareAndSet(this, start, start + 1)) {
                return (Task) task;
            }
        }
    }

    /**
     * Releases the tasks that have been taken, if none is left. Only the owner may call this. A thief that reads a
     * cleared slot has a stale head, so it tries again.
     */
    void clearIfEmpty() {
        int end = tail;
        if (isEmpty()) {
            int used = end - cleared;
            for (int left = used < 0 ? CAPACITY : Math.min(used, CAPACITY); left > 0; left--) {
                SLOT.setOpaque(slots, (end - left) & MASK, (Object) null);
            }
            cleared = end;
        }
    }

    boolean isEmpty() {
        return tail - head <= 0;
    }

    int size() {
        return Math.max(0, tail - head);
    }
}
