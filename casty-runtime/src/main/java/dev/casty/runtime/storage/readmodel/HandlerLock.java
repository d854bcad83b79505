package dev.casty.runtime.storage.readmodel;

import org.jspecify.annotations.Nullable;

/**
 * Lets the workers, rebuilds and skips of a {@link MemoryLog} run one at a time. They hold no monitor meanwhile, because a handler may
 * wait for an actor that logs an event. Thread-safe.
 */
final class HandlerLock {
    private final Runnable wakeWorkers;
    private @Nullable Thread owner;

    /** Exceeds 1 while a handler rebuilds a projection or skips an event. */
    private int depth;

    /** The rebuilds and skips that wait for their turn, which comes before that of any worker. */
    private int waitingOperations;

    private boolean hasTurnedAway;

    HandlerLock(Runnable wakeWorkers) {
        this.wakeWorkers = wakeWorkers;
    }

    /** Returns false if the worker has to wait until it is woken. */
    synchronized boolean tryBeginWork() {
        boolean hasBegun = owner == null && waitingOperations == 0 && tryBegin();
        hasTurnedAway |= !hasBegun;
        return hasBegun;
    }

    /** Polls, because a simulation can't run the handler while another of its threads waits on a monitor. */
    void beginOperation(Runnable pause) {
        synchronized (this) {
            waitingOperations++;
        }
        try {
            while (!tryBegin()) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new IllegalStateException("interrupted while waiting for a projection's handler");
                }
                pause.run();
            }
        } finally {
            synchronized (this) {
                waitingOperations--;
            }
            wakeIfFree();
        }
    }

    private synchronized boolean tryBegin() {
        if (owner != null && owner != Thread.currentThread()) {
            return false;
        }
        owner = Thread.currentThread();
        depth++;
        return true;
    }

    void end() {
        synchronized (this) {
            if (--depth == 0) {
                owner = null;
            }
        }
        wakeIfFree();
    }

    private void wakeIfFree() {
        if (takeTurnedAway()) {
            wakeWorkers.run();
        }
    }

    private synchronized boolean takeTurnedAway() {
        boolean wakes = owner == null && hasTurnedAway;
        hasTurnedAway &= !wakes;
        return wakes;
    }
}
