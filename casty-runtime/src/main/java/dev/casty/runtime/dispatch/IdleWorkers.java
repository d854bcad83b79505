package dev.casty.runtime.dispatch;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Coordinates the parking and waking of idle workers, so that no task waits while a worker is parked, and no more
 * workers wake up than necessary. A producer wakes one worker unless one is already searching for tasks, and a searcher
 * checks once more before it stops.
 *
 * <p>Two orderings prevent lost wake-ups. First, a producer checks for idle workers <i>after</i> adding its task, and a
 * worker checks for tasks <i>after</i> announcing that it is idle. Second, a woken worker is counted as searching
 * <i>before</i> it wakes up. Otherwise it could decrement the count before the increment, and a producer would see a
 * meaningless value.
 */
final class IdleWorkers {
    /** A worker that parks when it has no work. */
    interface Parkable {
        /** Marks the worker as idle. Returns false if it must not park now. */
        boolean markIdle();

        /** Marks the worker as active. Returns false if it was not idle. */
        boolean wakeFromIdle();

        /** Parks until the worker is active again. Returns false if the pool was closed instead. */
        boolean parkWhileIdle();
    }

    private final AtomicInteger idle = new AtomicInteger();
    private final AtomicInteger searching = new AtomicInteger();
    private final BooleanSupplier hasWork;
    private final BooleanSupplier wakeAny;

    /**
     * Creates the coordinator of a pool.
     *
     * @param hasWork whether a task is waiting
     * @param wakeAny {@linkplain Parkable#wakeFromIdle wakes} an idle worker, and returns false if there is none
     */
    IdleWorkers(BooleanSupplier hasWork, BooleanSupplier wakeAny) {
        this.hasWork = hasWork;
        this.wakeAny = wakeAny;
    }

    /** Wakes an idle worker, unless one is already searching. Call it after adding a task. */
    void signal() {
        while (idle.get() > 0 && searching.compareAndSet(0, 1)) {
            if (wakeAny.getAsBoolean()) {
                return;
            }
            // No worker was idle after all, but another producer may have relied on this wake-up in the meantime.
            if (searching.decrementAndGet() > 0 || !hasWork.getAsBoolean()) {
                return;
            }
        }
    }

    /** Wakes a worker even if another is searching, because the searcher may have no carrier thread. */
    void signalAnyway() {
        beginSearch();
        if (!wakeAny.getAsBoolean()) {
            endSearch();
        }
    }

    /** Wakes this particular worker. Returns false if it was not idle. */
    boolean wake(Parkable worker) {
        beginSearch();
        boolean slept = worker.wakeFromIdle();
        if (!slept) {
            endSearch();
        }
        return slept;
    }

    void beginSearch() {
        searching.incrementAndGet();
    }

    boolean isAnySearching() {
        return searching.get() > 0;
    }

    /** Whether the calling worker is the only searcher. */
    boolean isOneSearching() {
        return searching.get() == 1;
    }

    /** Ends a search, usually with a task. Passes the wake-up on, because producers relied on this searcher. */
    void endSearch() {
        if (searching.decrementAndGet() == 0 && hasWork.getAsBoolean()) {
            signal();
        }
    }

    /**
     * Parks a worker whose search found nothing. Returns true if the worker should search again, and false if its
     * search has ended because it may not park or the pool is closed.
     */
    boolean sleep(Parkable worker) {
        if (!worker.markIdle()) {
            endSearch();
            return false;
        }
        idle.incrementAndGet();
        searching.decrementAndGet();
        boolean hadWork = hasWork.getAsBoolean();
        boolean woken = (!hadWork && worker.parkWhileIdle()) || !worker.wakeFromIdle();
        idle.decrementAndGet();
        if (woken) {
            return true; // the waking thread has counted this worker as searching
        }
        if (!hadWork && !hasWork.getAsBoolean()) {
            return false;
        }
        searching.incrementAndGet();
        return true;
    }

    /** Returns the number of idle workers. */
    int idle() {
        return idle.get();
    }
}
