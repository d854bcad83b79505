package dev.casty.runtime.event;

import dev.casty.SystemEvent;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An event subscriber with its bounded queue of pending events. One thread at a time drains the queue on the executor,
 * so a slow subscriber loses its own events but delays nothing else.
 */
final class Subscription<E extends SystemEvent> {
    private static final int CAPACITY = 10_000;

    private final Class<E> type;
    private final Consumer<? super E> subscriber;
    private final Executor executor;
    private final ReentrantLock lock = new ReentrantLock();
    private final ArrayDeque<E> waiting = new ArrayDeque<>();
    private long dropped;
    private boolean draining;
    private volatile boolean cancelled;

    Subscription(Class<E> type, Consumer<? super E> subscriber, Executor executor) {
        this.type = type;
        this.subscriber = subscriber;
        this.executor = executor;
    }

    void offer(SystemEvent event) {
        if (cancelled || !type.isInstance(event) || !enqueue(type.cast(event))) {
            return;
        }
        try {
            executor.execute(this::drain);
        } catch (RejectedExecutionException closed) {
            Log.LOG.debug("A subscriber of {} is no longer notified, because the system is closed", type.getSimpleName());
        }
    }

    /** Returns whether the caller must start a drain. */
    private boolean enqueue(E event) {
        lock.lock();
        try {
            if (waiting.size() >= CAPACITY) {
                dropped++;
                return false;
            }
            waiting.addLast(event);
            boolean start = !draining;
            draining = true;
            return start;
        } finally {
            lock.unlock();
        }
    }

    private void drain() {
        for (var event = next(); event != null; event = next()) {
            try {
                if (!cancelled) {
                    subscriber.accept(event);
                }
            } catch (Throwable e) {
                // Catch errors too, because the subscriber would get no further events if this loop ended.
                Log.LOG.warn("A subscriber of {} threw an exception; it stays subscribed", type.getSimpleName(), e);
            }
        }
    }

    private @Nullable E next() {
        lock.lock();
        try {
            if (dropped > 0) {
                Log.LOG.warn("A subscriber of {} is too slow and lost {} events", type.getSimpleName(), dropped);
                dropped = 0;
            }
            var event = waiting.pollFirst();
            draining = event != null;
            return event;
        } finally {
            lock.unlock();
        }
    }

    void cancel() {
        cancelled = true;
    }

    /** A holder, because initializing a logger takes longer than starting a system. */
    private static final class Log {
        private static final Logger LOG = LoggerFactory.getLogger(Subscription.class);
    }
}
