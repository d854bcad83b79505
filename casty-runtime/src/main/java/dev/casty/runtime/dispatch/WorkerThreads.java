package dev.casty.runtime.dispatch;

import java.util.Collection;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Creates and tracks the workers of a pool, whether active, detached or spare. Thread-safe.
 *
 * <p>Workers are virtual threads. While {@link StarvationMonitor} finds that those get no carrier, the pool is <i>starved</i>, and
 * new workers are <i>compensation workers</i> on platform threads.
 */
final class WorkerThreads {
    private static final int MAX_SPARES = 64;
    /** The JDK's default limit for carrier threads, which exists for the same reason. */
    private static final int MAX_COMPENSATING = 256;

    private final WorkerPool pool;
    private final String name;
    private final ClassLoader loader = ApplicationClassLoader.find();
    private final Set<Worker> all = ConcurrentHashMap.newKeySet();
    private final Queue<Worker> spares = new ConcurrentLinkedQueue<>();
    private final AtomicInteger spareCount = new AtomicInteger();
    private final Queue<Worker> compensatingSpares = new ConcurrentLinkedQueue<>();
    private final AtomicInteger compensatingCount = new AtomicInteger();
    private final AtomicInteger created = new AtomicInteger();
    private volatile boolean starved;

    WorkerThreads(WorkerPool pool, String name) {
        this.pool = pool;
        this.name = name;
    }

    /** Returns all workers whose threads have not terminated. */
    Collection<Worker> all() {
        return all;
    }

    /** Returns the number of compensation workers. */
    int compensatingCount() {
        return compensatingCount.get();
    }

    /** Whether virtual threads currently get no carrier. */
    boolean isStarved() {
        return starved;
    }

    void markStarved() {
        starved = true;
    }

    /** Ends starvation, and dismisses the spare compensation workers. */
    void recover() {
        starved = false;
        for (var spare = compensatingSpares.poll(); spare != null; spare = compensatingSpares.poll()) {
            spare.dismiss();
            LockSupport.unpark(spare.thread());
        }
    }

    /** Returns a spare or new worker for a free position. The caller must activate it and then {@link #wake} it. */
    Worker next() {
        var spare = starved ? compensatingSpares.poll() : takeSpare();
        return spare == null ? create(starved && tryReserveCompensating()) : spare;
    }

    private @Nullable Worker takeSpare() {
        var spare = spares.poll();
        if (spare != null) {
            spareCount.decrementAndGet();
        }
        return spare;
    }

    private boolean tryReserveCompensating() {
        if (compensatingCount.incrementAndGet() <= MAX_COMPENSATING) {
            return true;
        }
        compensatingCount.decrementAndGet();
        return false;
    }

    private Worker create(boolean compensating) {
        var worker = new Worker(pool, name + "-worker-" + created.incrementAndGet(), loader, compensating);
        all.add(worker);
        return worker;
    }

    /** Starts or unparks a worker's thread. */
    void wake(Worker worker) {
        if (worker.thread().getState() == Thread.State.NEW) {
            worker.thread().start();
        } else {
            LockSupport.unpark(worker.thread());
        }
    }

    /**
     * Parks a detached worker as a spare until it gets a position. Returns false if it isn't needed, and its thread
     * should end. Call it on the worker's thread.
     */
    boolean parkAsSpare(Worker worker) {
        if (worker.isCompensating()) {
            if (!starved) {
                return false;
            }
            worker.becomeSpare();
            compensatingSpares.add(worker);
            if (!starved) {
                recover(); // a concurrent recovery may have missed this worker
            }
        } else {
            if (spareCount.incrementAndGet() > MAX_SPARES) {
                spareCount.decrementAndGet();
                return false;
            }
            worker.becomeSpare();
            spares.add(worker);
        }
        return worker.parkWhileSpare();
    }

    void ended(Worker worker) {
        all.remove(worker);
        if (worker.isCompensating()) {
            compensatingCount.decrementAndGet();
        }
    }
}
