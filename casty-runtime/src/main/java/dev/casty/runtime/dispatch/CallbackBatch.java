package dev.casty.runtime.dispatch;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A task that runs the user callbacks (future stages and event subscribers) submitted during one batch of an actor. A
 * separate task per callback would cost more than the ask that triggers it.
 *
 * <p>A callback may block, and must not delay the others. Several workers may therefore run the same batch
 * concurrently, and each callback runs once. The thread that notices a slow callback shares the batch with other
 * workers.
 *
 * <p>A single thread adds callbacks until the batch is closed, either by a worker that finds it empty or by
 * {@link #closeForSharing}. Both counts and the closed flag share one word, so that no callback can be added unnoticed.
 */
final class CallbackBatch implements Task {
    /** The number of messages that an actor handles in one batch. */
    static final int LARGE_CAPACITY = 64;
    /** Enough for an actor whose messages arrive one at a time. */
    private static final int SMALL_CAPACITY = 4;

    private static final int TAKEN = 0x7fff;
    private static final int SHARED = 1 << 15;
    private static final int ONE_ADDED = 1 << 16;
    private static final int ADDED = 0x7fff;
    private static final int CLOSED = 1 << 31;

    /** The number of callbacks after which a worker checks whether they are slow. */
    private static final int CHECK_AFTER = 8;
    /** Roughly the cost of waking a thread. Sharing pays off for callbacks that take longer. */
    private static final long SLOW_NANOS = TimeUnit.MICROSECONDS.toNanos(50);

    private static final VarHandle PROGRESS;

    static {
        try {
            PROGRESS = MethodHandles.lookup().findVarHandle(CallbackBatch.class, "progress", int.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final @Nullable Runnable[] callbacks;
    private volatile int progress;
    /** Not volatile, because other threads need only an approximate view. */
    private @Nullable Runnable running;

    /** Creates a batch, which is large if the preceding batch was full. */
    CallbackBatch(@Nullable CallbackBatch previous) {
        callbacks = new Runnable[previous != null && previous.isFull() ? LARGE_CAPACITY : SMALL_CAPACITY];
    }

    private static int added(int progress) {
        return progress >> 16 & ADDED;
    }

    private static int taken(int progress) {
        return progress & TAKEN;
    }

    private boolean isFull() {
        return added(progress) == callbacks.length;
    }

    /** Returns false if the batch is full or closed. Only one thread may add. */
    boolean add(Runnable callback) {
        int now = progress;
        int index = added(now);
        if (now < 0 || index == callbacks.length) {
            return false;
        }
        callbacks[index] = callback;
        while (!PROGRESS.compareAndSet(this, now, now + ONE_ADDED)) {
            now = progress;
            if (now < 0) {
                callbacks[index] = null;
                return false;
            }
        }
        return true;
    }

    /** Takes the next callback. Returns null if there is none, and the batch is then closed. Thread-safe. */
    @Nullable
    Runnable poll() {
        while (true) {
            int now = progress;
            int index = taken(now);
            if (index == added(now)) {
                if (now < 0 || PROGRESS.compareAndSet(this, now, now | CLOSED)) {
                    return null;
                }
            } else if (PROGRESS.compareAndSet(this, now, now + 1)) {
                var callback = callbacks[index];
                callbacks[index] = null;
                return callback;
            }
        }
    }

    /**
     * Closes the batch because a worker is stuck in one of its callbacks. Returns true if the caller must submit the
     * batch again, so that another worker runs the rest. Thread-safe and idempotent.
     */
    boolean closeForSharing() {
        int now;
        int next;
        do {
            now = progress;
            next = now | (taken(now) < added(now) ? CLOSED | SHARED : CLOSED);
        } while (!PROGRESS.compareAndSet(this, now, next));
        return (next & ~now & SHARED) != 0;
    }

    @Override
    public void run() {
        for (var callback = poll(); callback != null; callback = poll()) {
            runOne(callback);
        }
    }

    @Override
    public void run(Runner runner) {
        if (runner instanceof Worker worker) {
            run(worker);
        } else {
            run();
        }
    }

    private void run(Worker worker) {
        if ((progress & SHARED) != 0) {
            PROGRESS.getAndBitwiseAnd(this, ~SHARED);
        }
        long start = callbacks.length == LARGE_CAPACITY ? System.nanoTime() : 0;
        int done = 0;
        for (var callback = poll(); callback != null; callback = poll()) {
            runOne(callback);
            worker.resetThread();
            if (worker.shouldYield()) {
                worker.shareCallbacks();
                return;
            }
            if (++done == CHECK_AFTER && System.nanoTime() - start > SLOW_NANOS) {
                worker.shareCallbacks();
            }
        }
    }

    private void runOne(Runnable callback) {
        running = callback;
        try {
            callback.run();
        } catch (Throwable e) {
            Worker.report(e);
        }
        running = null;
    }

    /** Runs each remaining callback on its own thread, for a pool that has shut down. */
    void runWithoutWorkers() {
        for (var callback = poll(); callback != null; callback = poll()) {
            Thread.ofVirtual().name("callback").start(callback);
        }
    }

    @Override
    public @Nullable Object current() {
        return running;
    }

    @Override
    public String toString() {
        return "a callback";
    }
}
