package dev.casty.runtime.actor.telemetry;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A bounded queue that runs notifications in order on an executor, so that a slow listener or subscriber can't delay
 * their source. It drops notifications when it is full. Thread-safe.
 */
public final class NotificationQueue {
    private static final int CAPACITY = 10_000;

    private final Executor executor;
    private final LongConsumer onDropped;
    private final ReentrantLock lock = new ReentrantLock();
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private boolean draining;
    private long dropped;

    /** Creates a queue that reports the number of dropped notifications to {@code onDropped}, on the executor. */
    public NotificationQueue(Executor executor, LongConsumer onDropped) {
        this.executor = executor;
        this.onDropped = onDropped;
    }

    /** Adds a notification, which must not throw. */
    public void add(Runnable notification) {
        try {
            if (enqueue(notification)) {
                executor.execute(this::drain);
            }
        } catch (RejectedExecutionException closed) {
            LoggerFactory.getLogger(NotificationQueue.class)
                    .debug("A notification was dropped, because the system is closed");
        }
    }

    /** Returns whether the caller must start a drain. */
    private boolean enqueue(Runnable notification) {
        lock.lock();
        try {
            if (waiting.size() >= CAPACITY) {
                dropped++;
                return false;
            }
            waiting.add(notification);
            boolean start = !draining;
            draining = true;
            return start;
        } finally {
            lock.unlock();
        }
    }

    private void drain() {
        for (var notification = next(); notification != null; notification = next()) {
            notification.run();
        }
    }

    private @Nullable Runnable next() {
        lock.lock();
        try {
            if (dropped > 0) {
                onDropped.accept(dropped);
                dropped = 0;
            }
            var next = waiting.poll();
            draining = next != null;
            return next;
        } finally {
            lock.unlock();
        }
    }
}
