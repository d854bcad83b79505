package dev.casty.runtime.journal;

import dev.casty.runtime.dispatch.Patience;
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
final class Tasks {
    /** Appends block while more than this is queued. */
    private static final long MAX_WAITING_BYTES = 16 << 20;
    /** The approximate memory overhead of an entry, including its receipt and key. It exceeds most payloads. */
    private static final int ENTRY_BYTES = 500;
    /** How long to spin before parking while recent spins have found work. Unparking takes half as long. */
    private static final long PATIENT_NANOS = 100_000;

    private static final long IMPATIENT_NANOS = 5_000;
    /** The number of misses after which only the short spin is used. */
    private static final int FEW = 4;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition work = lock.newCondition();
    private final Condition room = lock.newCondition();
    private final Patience patience = new Patience(FEW);
    private final Patience guestsPatience = new Patience(FEW);

    private List<FileLog.Task> waiting = new ArrayList<>();
    private long waitingBytes;
    private boolean closing;
    /** Whether the journal thread is processing tasks. */
    private boolean working;

    private boolean visited;
    /** Whether there is work that a draining caller must not do. */
    private boolean due;
    /** Whether the last batch had several tasks. Under contention, a draining caller would stall the others. */
    private volatile boolean crowded;
    /** The number of queued tasks, readable without the lock while spinning. */
    private volatile int count;

    /**
     * Queues a task, or returns false if the journal is closed. A task with no bytes never blocks, and runs only on the
     * journal thread.
     */
    boolean submit(FileLog.Task task, long bytes) {
        lock.lock();
        try {
            while (bytes > 0 && waitingBytes > MAX_WAITING_BYTES && !closing) {
                room.awaitUninterruptibly();
            }
            if (closing) {
                return false;
            }
            waiting.add(task);
            waitingBytes += bytes > 0 ? bytes + ENTRY_BYTES : 0;
            count = waiting.size();
            due |= bytes == 0;
            if (count == 1 && !visited) {
                work.signal();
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
            work.signal();
            room.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private List<FileLog.Task> taken() {
        var taken = waiting;
        crowded = taken.size() > 1;
        waiting = new ArrayList<>();
        waitingBytes = 0;
        count = 0;
        room.signalAll();
        return taken;
    }

    // ---- The journal thread

    /**
     * Waits for tasks and takes all of them. Returns an empty list once the queue is closed and drained.
     *
     * @param hasMore returns whether there is other work to do while the queue is empty
     * @param more runs one step of that work
     */
    List<FileLog.Task> await(BooleanSupplier hasMore, Runnable more) {
        rest();
        look(patience, () -> false);
        lock.lock();
        try {
            while (visited || waiting.isEmpty() && !closing) {
                if (visited) {
                    work.awaitUninterruptibly();
                } else if (!hasMore.getAsBoolean()) {
                    due = false;
                    work.awaitUninterruptibly();
                } else {
                    working = true;
                    lock.unlock();
                    try {
                        more.run();
                    } finally {
                        lock.lock();
                        working = false;
                    }
                }
            }
            working = true;
            due = false;
            return taken();
        } finally {
            lock.unlock();
        }
    }

    /** Lets a caller drain the queue from now on. */
    private void rest() {
        lock.lock();
        try {
            working = false;
        } finally {
            lock.unlock();
        }
    }

    /** Spins for as long as the policy allows, until a task arrives or {@code done} is true. */
    private void look(Patience patience, BooleanSupplier done) {
        patience.note(look(patience.isWorthIt() ? PATIENT_NANOS : IMPATIENT_NANOS, done));
    }

    /** Spins until a task arrives or {@code done} is true. Returns false on timeout. */
    @SuppressWarnings("ThreadPriorityCheck") // yielding affects only latency
    private boolean look(long nanos, BooleanSupplier done) {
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

    /** Returns whether {@link #enter} would probably fail. This takes no lock. */
    boolean isCrowded() {
        return crowded;
    }

    /** Tries to make the current thread the draining caller, until it calls {@link #leave}. */
    boolean enter() {
        lock.lock();
        try {
            if (working || visited || due || crowded || closing) {
                return false;
            }
            visited = true;
            return true;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Spins briefly and takes the queued tasks. Returns none if {@code done} is true or the journal thread is needed.
     */
    List<FileLog.Task> awaitShortly(BooleanSupplier done) {
        look(guestsPatience, done);
        if (done.getAsBoolean()) {
            return List.of();
        }
        lock.lock();
        try {
            return due ? List.of() : taken();
        } finally {
            lock.unlock();
        }
    }

    /** Hands the queue back to the journal thread, waking it if there are tasks or other work. */
    void leave(boolean more) {
        lock.lock();
        try {
            visited = false;
            due |= more;
            if (due || closing || !waiting.isEmpty()) {
                work.signal();
            }
        } finally {
            lock.unlock();
        }
    }
}
