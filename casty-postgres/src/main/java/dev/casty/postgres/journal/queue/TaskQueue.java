package dev.casty.postgres.journal.queue;

import dev.casty.journal.JournalException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A FIFO queue that is bounded by bytes and drained in batches. Thread-safe.
 *
 * @param <T> the tasks
 */
public final class TaskQueue<T extends QueuedTask> {
    /** Producers block while more than this is queued. */
    private static final long MAX_QUEUED_BYTES = 16 << 20;

    private final int maxTasks;
    private final long maxBytes;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition notEmpty = lock.newCondition();
    private final Condition notFull = lock.newCondition();
    private final Condition backlogPossible = lock.newCondition();
    private final Condition filled = lock.newCondition();
    private final Condition closing = lock.newCondition();
    private final Deque<T> tasks = new ArrayDeque<>();
    private long queuedBytes;
    private long nonEmptySince;
    private boolean isClosed;

    /** The size that {@link #awaitSize} waits for; 0 if no thread is waiting. */
    private int awaitedSize;

    /**
     * Creates an empty queue.
     *
     * @param maxTasks the maximum number of tasks in a batch
     * @param maxBytes the maximum size of a batch of more than one task
     */
    public TaskQueue(int maxTasks, long maxBytes) {
        this.maxTasks = maxTasks;
        this.maxBytes = maxBytes;
    }

    /** Returns the failure of a task that a closed queue has rejected. */
    public static JournalException closed() {
        return new JournalException("the journal is closed");
    }

    /** Adds a task, or returns false if the queue is closed. A task without bytes never blocks. */
    public boolean submit(T task) {
        lock.lock();
        try {
            while (task.bytes() > 0 && queuedBytes > MAX_QUEUED_BYTES && !isClosed) {
                notFull.awaitUninterruptibly();
            }
            if (isClosed) {
                return false;
            }
            tasks.add(task);
            queuedBytes += task.bytes();
            if (tasks.size() == 1) {
                nonEmptySince = System.nanoTime();
                notEmpty.signal();
                backlogPossible.signal();
            }
            if (tasks.size() == awaitedSize) {
                filled.signal();
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Waits for tasks and returns the next batch, which is empty after the timeout or if the queue is drained. */
    public List<T> take(long timeoutNanos) {
        lock.lock();
        try {
            long left = timeoutNanos;
            while (tasks.isEmpty() && !isClosed && left > 0) {
                left = await(notEmpty, left);
            }
            var batch = new ArrayList<T>(Math.min(tasks.size(), maxTasks));
            long bytes = 0;
            while (!tasks.isEmpty()
                    && batch.size() < maxTasks
                    && (batch.isEmpty() || bytes + tasks.element().bytes() <= maxBytes)) {
                var next = tasks.remove();
                bytes += next.bytes();
                batch.add(next);
            }
            queuedBytes -= bytes;
            notFull.signalAll();
            if (!tasks.isEmpty()) {
                notEmpty.signal();
            }
            return batch;
        } finally {
            lock.unlock();
        }
    }

    /** Waits until this many tasks are queued, the timeout has passed or the queue is closed. For one thread only. */
    public void awaitSize(int size, long timeoutNanos) {
        lock.lock();
        try {
            awaitedSize = size;
            long left = timeoutNanos;
            while (tasks.size() < size && left > 0) {
                left = await(filled, left);
            }
        } finally {
            awaitedSize = 0;
            lock.unlock();
        }
    }

    /** Waits until the queue has been non-empty for the given time, or returns false once it is closed. */
    public boolean awaitBacklog(long nanos) {
        lock.lock();
        try {
            while (!isClosed) {
                if (tasks.isEmpty()) {
                    backlogPossible.awaitUninterruptibly();
                }
                await(closing, nanos);
                if (!isClosed && !tasks.isEmpty() && System.nanoTime() - nonEmptySince >= nanos) {
                    return true;
                }
            }
            return false;
        } finally {
            lock.unlock();
        }
    }

    /** Waits until the queue is closed or the timeout has passed. */
    public void awaitClose(long timeoutNanos) {
        lock.lock();
        try {
            long left = timeoutNanos;
            while (!isClosed && left > 0) {
                left = await(closing, left);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Only a callback that runs on a journal thread can interrupt it, and that must not stop the journal. */
    @SuppressWarnings("WaitNotInLoop") // every caller loops
    private long await(Condition condition, long nanos) {
        try {
            return isClosed ? 0 : condition.awaitNanos(nanos);
        } catch (InterruptedException _) {
            return nanos;
        }
    }

    public int size() {
        lock.lock();
        try {
            return tasks.size();
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether the queue is closed and empty. */
    public boolean isDrained() {
        lock.lock();
        try {
            return isClosed && tasks.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    public void close() {
        lock.lock();
        try {
            isClosed = true;
            List.of(notEmpty, notFull, backlogPossible, filled, closing).forEach(Condition::signalAll);
        } finally {
            lock.unlock();
        }
    }
}
