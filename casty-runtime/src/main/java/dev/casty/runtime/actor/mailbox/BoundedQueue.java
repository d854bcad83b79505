package dev.casty.runtime.actor.mailbox;

import java.util.ArrayDeque;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The queue of a bounded mailbox. It uses a lock, because dropping the oldest message makes every sender a consumer,
 * and a user who sets a bound values protection over speed.
 */
public final class BoundedQueue {
    private final int capacity;
    private final ReentrantLock lock = new ReentrantLock();
    private final ArrayDeque<Object> messages = new ArrayDeque<>();
    private final ArrayDeque<Runnable> waiters = new ArrayDeque<>();

    /** A waiter that may have nothing left to add by the time it is called. */
    private record Observer(Runnable onSpace) implements Runnable {
        @Override
        public void run() {
            onSpace.run();
        }
    }

    public BoundedQueue(int capacity) {
        this.capacity = capacity;
    }

    /** Adds a message unless the queue is full. */
    public boolean offer(Object message) {
        lock.lock();
        try {
            if (messages.size() >= capacity) {
                return false;
            }
            messages.addLast(message);
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Adds a message or, if the queue is full, registers {@code onSpace} to be called once when there may be space. */
    public boolean offerOrWait(Object message, Runnable onSpace) {
        lock.lock();
        try {
            if (messages.size() < capacity) {
                messages.addLast(message);
                return true;
            }
            waiters.addLast(onSpace);
            return false;
        } finally {
            lock.unlock();
        }
    }

    /** Like {@link #offerOrWait}, for a sender that may not use the space, and doesn't {@link #cancelWait}. */
    public boolean offerOrObserve(Object message, Runnable onSpace) {
        return offerOrWait(message, new Observer(onSpace));
    }

    /** Unregisters a callback. If it has already been called, the free space is offered to the next waiter. */
    public void cancelWait(Runnable onSpace) {
        Runnable next = null;
        lock.lock();
        try {
            if (!waiters.remove(onSpace) && messages.size() < capacity) {
                next = waiters.pollFirst();
            }
        } finally {
            lock.unlock();
        }
        wake(next);
    }

    /**
     * Adds a message. If the queue is full, removes and returns the oldest evictable message; if there is none, the
     * queue exceeds its capacity.
     */
    public @Nullable Object pushEvicting(Object message, Predicate<Object> isEvictable) {
        lock.lock();
        try {
            var oldest = messages.size() >= capacity ? removeFirst(isEvictable) : null;
            messages.addLast(message);
            return oldest;
        } finally {
            lock.unlock();
        }
    }

    /** Evicts and returns the oldest evictable message, and adds the new one. Does nothing if there is none. */
    public @Nullable Object replaceOldest(Object message, Predicate<Object> isEvictable) {
        lock.lock();
        try {
            var oldest = removeFirst(isEvictable);
            if (oldest != null) {
                messages.addLast(message);
            }
            return oldest;
        } finally {
            lock.unlock();
        }
    }

    private @Nullable Object removeFirst(Predicate<Object> isEvictable) {
        for (var iterator = messages.iterator(); iterator.hasNext(); ) {
            var message = iterator.next();
            if (isEvictable.test(message)) {
                iterator.remove();
                return message;
            }
        }
        return null;
    }

    /** Adds a message, ignoring the capacity. */
    public void push(Object message) {
        lock.lock();
        try {
            messages.addLast(message);
        } finally {
            lock.unlock();
        }
    }

    /** Undoes {@link #poll}, even if a sender has taken the space since. */
    public void putBack(Object message) {
        lock.lock();
        try {
            messages.addFirst(message);
        } finally {
            lock.unlock();
        }
    }

    /** Removes and returns the oldest message, or returns null if the queue is empty. */
    public @Nullable Object poll() {
        Object message;
        Runnable next = null;
        lock.lock();
        try {
            message = messages.pollFirst();
            if (messages.size() < capacity) {
                next = waiters.pollFirst();
            }
        } finally {
            lock.unlock();
        }
        wake(next);
        return message;
    }

    /** An empty queue is not polled again, so its last wake-up must not end at an {@link Observer}. */
    private void wake(@Nullable Runnable first) {
        for (var next = first; next != null; next = next instanceof Observer ? nextWaiterIfEmpty() : null) {
            next.run();
        }
    }

    private @Nullable Runnable nextWaiterIfEmpty() {
        lock.lock();
        try {
            return messages.isEmpty() ? waiters.pollFirst() : null;
        } finally {
            lock.unlock();
        }
    }

    public boolean isEmpty() {
        return count(1) == 0;
    }

    /** Returns the number of messages, capped at {@code limit}. */
    public int count(int limit) {
        lock.lock();
        try {
            return Math.min(limit, messages.size());
        } finally {
            lock.unlock();
        }
    }

    public int capacity() {
        return capacity;
    }
}
