package dev.casty.runtime.storage.file;

import dev.casty.runtime.dispatch.SpinPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * The file journal's request queue, which also decides which thread drains it: the journal thread, or a caller that
 * would otherwise just wait for its receipt. Only one drains at a time, and its effects are visible to the next. A
 * draining caller avoids waking the journal thread, which is a third of the latency with one ask in flight.
 */
final class WriteQueue {
    /** Appends block while more than this is queued. */
    private static final long MAX_QUEUED_BYTES = 16 << 20;
    /** The approximate memory overhead of an entry, including its receipt and key. It exceeds most payloads. */
    private static final int ENTRY_OVERHEAD_BYTES = 500;
    /** How long to spin before parking while recent spins have found work. Unparking takes half as long. */
    private static final long LONG_SPIN_NANOS = 100_000;

    private static final long SHORT_SPIN_NANOS = 5_000;
    /** The number of misses after which only the short spin is used. */
    private static final int MAX_MISSES = 4;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition hasWork = lock.newCondition();
    private final Condition notFull = lock.newCondition();
    private final SpinPolicy spinPolicy = new SpinPolicy(MAX_MISSES);
    private final SpinPolicy callerSpinPolicy = new SpinPolicy(MAX_MISSES);

    private List<FileLog.Task> queued = new ArrayList<>();
    private long queuedBytes;
    private boolean closing;
    /** Whether the journal thread is processing tasks. */
    private boolean working;

    private boolean callerIsDraining;
    /** Whether there is work that a draining caller must not do. */
    private boolean needsJournalThread;
    /** Whether the last batch had several tasks. Under contention, a draining caller would stall the others. */
    private volatile boolean contended;
    /** The number of queued tasks, readable without the lock while spinning. */
    private volatile int count;

    /**
     * Queues a task, or returns false if the journal is closed. A task with no bytes never blocks, and runs only on the
     * journal thread.
     */
    boolean submit(FileLog.Task task, long bytes) {
        lock.lock();
        try {
            while (bytes > 0 && queuedBytes > MAX_QUEUED_BYTES && !closing) {
                notFull.awaitUninterruptibly();
            }
            if (closing) {
                return false;
            }
            queued.add(task);
            queuedBytes += bytes > 0 ? bytes + ENTRY_OVERHEAD_BYTES : 0;
            count = queued.size();
            needsJournalThread |= bytes == 0;
            if (count == 1 && !callerIsDraining) {
                hasWork.signal();
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Rejects further tasks. */
    void close() {
        lock.lock();
        try {
            closing = true;
            hasWork.signal();
            notFull.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private List<FileLog.Task> takeAll() {
        var taken = queued;
        contended = taken.size() > 1;
        queued = new ArrayList<>();
        queuedBytes = 0;
        count = 0;
        notFull.signalAll();
        return taken;
    }

    // ---- The journal thread

    /**
     * Waits for tasks and takes all of them. Returns an empty list once the queue is closed and drained.
     *
     * @param hasIdleWork returns whether there is other work to do while the queue is empty
     * @param idleWork runs one step of that work
     */
    List<FileLog.Task> await(BooleanSupplier hasIdleWork, Runnable idleWork) {
        markIdle();
        spin(spinPolicy, () -> false);
        lock.lock();
        try {
            while (callerIsDraining || (queued.isEmpty() && !closing)) {
                if (callerIsDraining) {
                    hasWork.awaitUninterruptibly();
                } else if (!hasIdleWork.getAsBoolean()) {
                    needsJournalThread = false;
                    awaitWhileIdle();
                } else {
                    working = true;
                    lock.unlock();
                    try {
                        idleWork.run();
                    } finally {
                        lock.lock();
                        working = false;
                    }
                }
            }
            working = true;
            needsJournalThread = false;
            return takeAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits for a signal, or until the {@link FileWatch} may be due. */
    @SuppressWarnings("WaitNotInLoop") // the caller loops
    private void awaitWhileIdle() {
        try {
            long _ = hasWork.awaitNanos(FileWatch.IDLE_INTERVAL_NANOS);
        } catch (InterruptedException _) {
            // Only closing the journal ends its thread.
        }
    }

    /** Lets a caller drain the queue from now on. */
    private void markIdle() {
        lock.lock();
        try {
            working = false;
        } finally {
            lock.unlock();
        }
    }

    /** Spins for as long as the policy allows, until a task arrives or {@code done} is true. */
    private void spin(SpinPolicy spinPolicy, BooleanSupplier done) {
        spinPolicy.record(spin(spinPolicy.shouldSpin() ? LONG_SPIN_NANOS : SHORT_SPIN_NANOS, done));
    }

    /** Spins until a task arrives or {@code done} is true. Returns false on timeout. */
    @SuppressWarnings("ThreadPriorityCheck") // yielding affects only latency
    private boolean spin(long nanos, BooleanSupplier done) {
        long end = System.nanoTime() + nanos;
        while (count == 0 && !done.getAsBoolean()) {
            if (System.nanoTime() - end >= 0) {
                return false;
            }
            // The producer may have just been woken, and may need this core.
            Thread.yield();
        }
        return true;
    }

    // ---- A draining caller

    /** Returns whether {@link #tryBeginDrain} would probably fail. This takes no lock. */
    boolean isContended() {
        return contended;
    }

    /** Tries to make the current thread the draining caller, until it calls {@link #endDrain}. */
    boolean tryBeginDrain() {
        lock.lock();
        try {
            if (working || callerIsDraining || needsJournalThread || contended || closing) {
                return false;
            }
            callerIsDraining = true;
            return true;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Spins briefly and takes the queued tasks. Returns none if {@code done} is true or the journal thread is needed.
     */
    List<FileLog.Task> poll(BooleanSupplier done) {
        spin(callerSpinPolicy, done);
        if (done.getAsBoolean()) {
            return List.of();
        }
        lock.lock();
        try {
            return needsJournalThread ? List.of() : takeAll();
        } finally {
            lock.unlock();
        }
    }

    /** Hands the queue back to the journal thread, waking it if there are tasks or other work. */
    void endDrain(boolean hasIdleWork) {
        lock.lock();
        try {
            callerIsDraining = false;
            needsJournalThread |= hasIdleWork;
            if (needsJournalThread || closing || !queued.isEmpty()) {
                hasWork.signal();
            }
        } finally {
            lock.unlock();
        }
    }
}
