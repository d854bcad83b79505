package dev.casty.runtime.dispatch;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The background thread that watches a pool's workers and keeps blocked or slow handlers from stalling other actors. It
 * is a platform thread, so it runs whatever the handlers do. Once per millisecond while there is work, it
 *
 * <ul>
 *   <li>replaces workers whose handler is blocked;
 *   <li>shares the tasks that are queued behind a long computation;
 *   <li>lets idle workers retry stealing where it was paused;
 *   <li>asks workers to yield to other virtual threads;
 *   <li>compensates for workers that occupy all carrier threads: {@link StarvationMonitor};
 *   <li>ends a deadlock of the carrier threads: {@link CarrierRescue};
 *   <li>periodically scans for slow handlers: {@link SlowHandlerDetector}.
 * </ul>
 *
 * <p>At one replacement per millisecond, 10,000 actors that block at once would take ten seconds to start. After a
 * replacement, the monitor therefore starts a sentinel if more work is waiting: a virtual thread that only checks and
 * yields. The sentinel gets a carrier as soon as a worker blocks, and replaces that worker immediately.
 *
 * <p>The thread is not a daemon, so a system that has not been closed keeps the JVM alive.
 */
final class WorkerMonitor implements Runnable {
    static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    /** A yield costs a busy worker about 50 microseconds. */
    private static final int TICKS_BETWEEN_YIELDS = 2;
    /** How long stealing stays paused for a worker whose tasks appear to be tightly coupled. */
    private static final int TICKS_BETWEEN_TRIALS = 4;
    /** The number of consecutive idle ticks after which the monitor parks until it is woken. */
    private static final int QUIET_TICKS = 100;
    /** The number of consecutive unsuccessful checks after which the sentinel exits. */
    private static final int SENTINEL_CHECKS = 200;

    private final WorkerPool pool;
    private final Thread thread;
    private final String name;
    private final AtomicBoolean sentinel = new AtomicBoolean();
    private final long[] lastRuns;
    private final StarvationMonitor starvation;
    private final SlowHandlerDetector slowHandlers;
    private final CarrierRescue rescue;
    /** The workers replaced since the last tick, including by the sentinel. They are rechecked one tick later. */
    private final Queue<Worker> recentlyReplaced = new ConcurrentLinkedQueue<>();

    private List<Worker> previouslyReplaced = List.of();
    private int ticks;
    private volatile boolean asleep;
    private volatile boolean stopped;

    WorkerMonitor(String name, WorkerPool pool, Collection<Worker> workers) {
        this.name = name;
        this.pool = pool;
        lastRuns = new long[pool.parallelism()];
        starvation = new StarvationMonitor(pool, this::replace);
        slowHandlers = new SlowHandlerDetector(workers);
        rescue = new CarrierRescue(workers);
        thread = Thread.ofPlatform().name(name + "-monitor").daemon(false).unstarted(this);
    }

    void start() {
        thread.start();
    }

    /** Unparks the monitor. Called after a worker has become active. */
    void wake() {
        if (asleep) {
            asleep = false;
            LockSupport.unpark(thread);
        }
    }

    void stop() {
        stopped = true;
        LockSupport.unpark(thread);
    }

    /** Returns a lower bound for the run time of a worker's current handler. Thread-safe. */
    long nanosOf(Worker worker) {
        return slowHandlers.nanosOf(worker);
    }

    @Override
    public void run() {
        int quiet = 0;
        while (!stopped) {
            if (!isQuiet()) {
                quiet = 0;
            } else if (++quiet >= QUIET_TICKS) {
                sleep();
                quiet = 0;
            }
            LockSupport.parkNanos(this, TICK_NANOS);
            try {
                tick();
            } catch (Throwable e) {
                // For example, no memory for another worker. Keep running, or blocked workers would never be replaced.
                Worker.report(e);
            }
        }
        rescue.end();
    }

    /**
     * Whether there is nothing to watch. A woken worker counts as idle until it gets a carrier, which may take this
     * thread's help, so queued work is checked too. The monitor also stays awake during starvation, so that
     * {@link StarvationMonitor} can detect its end.
     */
    private boolean isQuiet() {
        return pool.isIdle() && !pool.hasWork() && !pool.threads().isStarved();
    }

    private void sleep() {
        asleep = true;
        while (asleep && isQuiet() && !stopped) {
            // Handlers whose worker was replaced may still be running.
            rescue.check();
            if (slowHandlers.scan(System.nanoTime()) || rescue.isActive()) {
                LockSupport.parkNanos(this, SlowHandlerDetector.SCAN_INTERVAL_NANOS);
            } else {
                LockSupport.park(this);
            }
        }
        asleep = false;
    }

    private void tick() {
        ticks++;
        boolean replaced = false;
        for (int position = 0; position < lastRuns.length; position++) {
            var worker = pool.activeAt(position);
            long run = worker.runs();
            if (isRunning(run)) {
                if (ticks % TICKS_BETWEEN_YIELDS == 0) {
                    worker.requestYield();
                }
                if (run == lastRuns[position]) {
                    replaced |= unblockQueue(worker, run);
                }
            }
            lastRuns[position] = run;
            if (ticks % TICKS_BETWEEN_TRIALS == 0) {
                worker.stealThrottle().allowTrial();
            }
        }
        recheckReplaced();
        starvation.tick();
        slowHandlers.tick();
        rescue.check();
        if (replaced && pool.hasWork()) {
            startSentinel(pool::hasWork);
        }
    }

    /**
     * Starts the sentinel, unless it is running. It exits once it isn't needed, or finds no blocked worker.
     * Thread-safe.
     */
    void startSentinel(BooleanSupplier isNeeded) {
        if (sentinel.compareAndSet(false, true)) {
            Thread.ofVirtual().name(name + "-sentinel").start(() -> runSentinel(isNeeded));
        }
    }

    /**
     * A worker that wakes up just as it is replaced may put a task into its hand-off slot, which it writes without a
     * fence, unnoticed by either thread. The write is visible one tick later, so check again.
     */
    private void recheckReplaced() {
        previouslyReplaced.forEach(Worker::shareNext);
        var recent = new ArrayList<Worker>();
        for (var worker = recentlyReplaced.poll(); worker != null; worker = recentlyReplaced.poll()) {
            recent.add(worker);
        }
        previouslyReplaced = recent;
    }

    private void replace(Worker worker) {
        pool.replace(worker);
        recentlyReplaced.add(worker);
    }

    /** Frees the tasks that are queued behind a long run. Returns whether the worker was replaced. */
    private boolean unblockQueue(Worker worker, long run) {
        if (worker.isBlockedIn(run)) {
            replace(worker);
            return true;
        }
        worker.shareNext();
        worker.shareCallbacks();
        worker.stealThrottle().allowTrial();
        if (!worker.queue().isEmpty()) {
            pool.signal();
        }
        return false;
    }

    @SuppressWarnings("ThreadPriorityCheck") // yielding is how the sentinel learns that a carrier is free
    private void runSentinel(BooleanSupplier isNeeded) {
        try {
            for (int checks = 0; checks < SENTINEL_CHECKS && isNeeded.getAsBoolean() && !stopped; checks++) {
                if (replaceBlocked()) {
                    checks = 0;
                }
                Thread.yield();
            }
        } finally {
            sentinel.set(false);
        }
    }

    private boolean replaceBlocked() {
        boolean replaced = false;
        for (int position = 0; position < lastRuns.length; position++) {
            var worker = pool.activeAt(position);
            long run = worker.runs();
            if (isRunning(run) && worker.isBlockedIn(run)) {
                replace(worker);
                replaced = true;
            }
        }
        return replaced;
    }

    /** Whether this value of a worker's run counter means that it is running a task. */
    static boolean isRunning(long runs) {
        return (runs & 1) == 1;
    }
}
