package dev.casty.runtime.dispatch;

import dev.casty.runtime.dispatch.StealThrottle.Steal;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * One thread of a {@link WorkerPool}, which takes tasks and runs them in a loop.
 *
 * <p>A worker is <b>active</b> (it holds one of the pool's positions), <b>idle</b> (it holds a position but is parked
 * for lack of work), <b>detached</b> (its handler is blocked, and another worker has its position) or a <b>spare</b>
 * (parked until it gets a position or is <b>dismissed</b>). Any thread may detach a worker at any point in a run. All
 * other transitions are made by the worker itself, or by the thread that wakes it.
 */
final class Worker extends Runner implements Runnable, IdleWorkers.Parkable {
    private static final VarHandle STATE;
    private static final VarHandle NEXT;
    private static final VarHandle RUNS;

    static {
        try {
            var lookup = MethodHandles.lookup();
            STATE = lookup.findVarHandle(Worker.class, "state", int.class);
            NEXT = lookup.findVarHandle(Worker.class, "next", Object.class);
            RUNS = lookup.findVarHandle(Worker.class, "runs", long.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private static final int ACTIVE = 0;
    private static final int IDLE = 1;
    private static final int DETACHED = 2;
    private static final int SPARE = 3;
    private static final int DISMISSED = 4;

    /** The number of consecutive hand-offs after which the local queue gets a turn. */
    private static final int MAX_HAND_OFFS = 64;
    /** The shared queue has priority once per this many tasks. A prime, as in Go, to avoid resonance. */
    private static final int SHARED_FIRST = 61;
    /** The number of polls before an idle worker parks: about 10 microseconds, which is less than a wake-up costs. */
    private static final int SPINS = 200;
    /**
     * The number of consecutive failed spins after which the worker parks at once, as when every message follows a disk
     * sync. Shorter streaks also occur in workloads where spinning pays off.
     */
    private static final int MAX_SPIN_MISSES = 64;

    private final WorkerPool pool;
    private final Thread thread;
    private final RunQueue queue = new RunQueue();
    /** A separate object, because thieves write to it, which must not invalidate this worker's cache lines. */
    private final StealThrottle stealThrottle = new StealThrottle();

    private final SpinPolicy spinPolicy = new SpinPolicy(MAX_SPIN_MISSES);
    /** The worker's most recent steal. */
    private @Nullable Steal lastSteal;

    private volatile int state;
    /**
     * The hand-off slot for a task. Declared as {@code Object}, because a VarHandle of an interface type checks the
     * value's type, which takes longer than the swap itself.
     */
    private volatile @Nullable Object next;
    /** Incremented at the start and end of each run, so it is odd while a task is running. */
    private volatile long runs;

    private volatile boolean yieldRequested;
    /** The batch to which this worker adds callbacks. */
    private @Nullable CallbackBatch callbacks;

    private int position;
    private int handOffs;
    private int untilShared = SHARED_FIRST;
    private boolean sharedFirst;
    private boolean wasShared;
    private final String name;
    private final ClassLoader loader;
    private final boolean compensating;
    /** Whether the thread is currently named after its task. */
    private boolean renamed;

    /**
     * Creates a worker whose thread is not yet started.
     *
     * @param loader the context class loader for all tasks
     * @param compensating whether to use a platform thread, to compensate for starved virtual threads
     */
    Worker(WorkerPool pool, String name, ClassLoader loader, boolean compensating) {
        this.pool = pool;
        this.name = name;
        this.loader = loader;
        this.compensating = compensating;
        var builder = compensating ? Thread.ofPlatform().daemon() : Thread.ofVirtual();
        thread = builder.name(name).inheritInheritableThreadLocals(false).unstarted(this);
        thread.setContextClassLoader(loader);
    }

    @Override
    public void run() {
        bindDedicated();
        try {
            while (true) {
                var task = ownTask();
                if (task == null) {
                    task = pool.search(this);
                }
                if (task != null) {
                    runOne(task);
                } else if (state != DETACHED) {
                    return;
                }
                if (state == DETACHED) {
                    restoreThreadName();
                    shareAll();
                    queue.clearIfEmpty(); // there may be many spares, each with a ring of passivated actors
                    if (pool.isClosed() || !pool.threads().parkAsSpare(this)) {
                        return;
                    }
                } else if (yieldRequested) {
                    yieldRequested = false;
                    restoreThreadName();
                    yieldCarrier();
                }
            }
        } finally {
            unbind();
            pool.threads().ended(this);
        }
    }

    /**
     * Gives the carrier to other virtual threads, such as the application's own and resumed handlers, since none is
     * ever preempted. {@code Thread.yield} is not enough: on JDK 25 it requeues the thread on its own carrier, which
     * doesn't look elsewhere while it has local work, so threads that were woken from outside would never run.
     */
    private void yieldCarrier() {
        if (!compensating) {
            LockSupport.parkNanos(pool, 1);
        } else if (!pool.threads().isStarved()) {
            pool.replace(this);
        }
    }

    /** Names the thread after its task for the rest of this run, so that the task shows in thread dumps. */
    synchronized void nameThreadAfter(long run, Object task) {
        if (runs == run) {
            thread.setName(name + " " + task);
            renamed = true;
            yieldRequested = true;
        }
    }

    private synchronized void restoreThreadName() {
        if (renamed) {
            thread.setName(name);
            renamed = false;
        }
    }

    private void runOne(Task task) {
        RUNS.setRelease(this, runs + 1);
        try {
            run(task);
        } catch (Throwable e) {
            report(e);
        } finally {
            RUNS.setRelease(this, runs + 1);
            resetThread();
        }
    }

    /** Resets the thread state that a handler may have changed, so that it doesn't leak to the next actor. */
    void resetThread() {
        if (thread.isInterrupted()) {
            Thread.interrupted();
        }
        if (thread.getContextClassLoader() != loader) {
            thread.setContextClassLoader(loader);
        }
    }

    /** Passes an error to the uncaught exception handler. The worker must survive even if that handler throws. */
    static void report(Throwable error) {
        var thread = Thread.currentThread();
        try {
            thread.getUncaughtExceptionHandler().uncaughtException(thread, error);
        } catch (Throwable e) {
            LoggerFactory.getLogger(Worker.class)
                    .error(
                            "The uncaught exception handler threw an exception; the worker continues."
                                    + " Fix that handler",
                            e);
        }
    }

    private @Nullable Task ownTask() {
        // Rarely prefer the shared queue twice in a row, or shared tasks that always have work would starve local ones.
        boolean shared = --untilShared == 0 || (sharedFirst && !wasShared);
        sharedFirst = false;
        wasShared = false;
        if (shared) {
            untilShared = SHARED_FIRST;
            var task = pool.pollShared();
            if (task != null) {
                wasShared = true;
                return task;
            }
        }
        if (next != null && handOffs < MAX_HAND_OFFS) {
            handOffs++;
            var task = takeNext();
            if (task != null) {
                return task;
            }
        }
        handOffs = 0;
        var task = queue.poll();
        if (task == null) {
            task = takeNext();
        }
        // Try the shared queue before a search, which has to be announced to other workers.
        return task == null ? pool.pollShared() : task;
    }

    void recordSteal(Worker victim) {
        lastSteal = new Steal(victim.stealThrottle, System.nanoTime());
    }

    void recordOutOfWork() {
        var last = lastSteal;
        if (last != null) {
            lastSteal = null;
            last.finished();
        }
    }

    /**
     * Polls all queues for a task, and spins if {@code maySpin} is true and recent spins have paid off. A compensation
     * worker never spins: when all cores are busy, the operating system favors a thread that wakes up over one that
     * yields or spins, so tasks would wait for a searcher that isn't running.
     */
    @SuppressWarnings("ThreadPriorityCheck") // the yield is only an optimization
    @Nullable
    Task findTask(boolean maySpin) {
        var task = pollAll();
        if (task != null || !maySpin || compensating) {
            return task;
        }
        if (spinPolicy.shouldSpin()) {
            // A virtual thread that is waiting for this carrier may be about to submit a task.
            Thread.yield();
            for (int spins = 0; task == null && spins < SPINS && !pool.isClosed(); spins++) {
                Thread.onSpinWait();
                task = pollAll();
            }
        }
        spinPolicy.record(task != null);
        return task;
    }

    private @Nullable Task pollAll() {
        var task = queue.poll();
        if (task == null) {
            task = pool.pollShared();
        }
        return task == null ? pool.steal(this, position + 1) : task;
    }

    /** Makes a task this worker's next, and queues the previous next task. Call it on the worker's thread. */
    void handOff(Task task) {
        if (state != ACTIVE) {
            pool.share(task);
            return;
        }
        if (next == null) {
            // Only this thread fills the slot, so no swap is needed. The monitor's recheck makes up for the missing
            // fence.
            NEXT.setRelease(this, task);
        } else {
            Object displaced = NEXT.getAndSet(this, task);
            if (displaced != null) {
                addToQueue((Task) displaced);
                signalThieves();
            }
        }
        shareIfDetached();
    }

    /** Appends a task to the local queue. Call it on the worker's thread. */
    void enqueue(Task task) {
        if (state != ACTIVE) {
            pool.share(task);
            return;
        }
        addToQueue(task);
        // This worker will run a lone task next; waking another worker would only move the task to another core.
        if (queue.size() > 1) {
            signalThieves();
        }
        shareIfDetached();
    }

    /** Adds a callback to the batch for the current task. Call it on the worker's thread. */
    void addCallback(Runnable callback) {
        var open = callbacks;
        if (open == null || !open.add(callback)) {
            open = new CallbackBatch(open);
            open.add(callback);
            callbacks = open;
            handOff(open);
        }
    }

    /** Lets other workers run the callbacks that are queued behind a slow one. Thread-safe. */
    void shareCallbacks() {
        if (task() instanceof CallbackBatch busy && busy.closeForSharing()) {
            pool.share(busy);
        }
    }

    /** Wakes a worker that may steal some of this worker's tasks. */
    private void signalThieves() {
        if (!stealThrottle.isPaused()) {
            pool.signal();
        }
    }

    /**
     * Like {@link #enqueue}, for a task that has used up its batch: a task from the shared queue runs first, if there is
     * one. The task itself stays local, because a searching worker would otherwise move it to another core after every
     * turn.
     */
    void enqueueBehindShared(Task task) {
        sharedFirst = true;
        enqueue(task);
    }

    private void addToQueue(Task task) {
        if (!queue.offer(task)) {
            pool.share(task);
        }
    }

    /** A thread that detached this worker while it was adding a task may have missed that task. */
    private void shareIfDetached() {
        if (state == DETACHED) {
            shareAll();
        }
    }

    /** Moves all of this worker's tasks to the shared queue. Thread-safe. */
    void shareAll() {
        shareNext();
        for (var task = queue.poll(); task != null; task = queue.poll()) {
            pool.share(task);
        }
    }

    /** Moves the task in the hand-off slot to the shared queue. Thread-safe. */
    void shareNext() {
        var task = takeNext();
        if (task != null) {
            pool.share(task);
        }
    }

    private @Nullable Task takeNext() {
        if (next == null) {
            return null;
        }
        // Two steps, because the JIT compiler has a type profile for an ordinary cast, but not for the VarHandle's.
        Object task = NEXT.getAndSet(this, null);
        return (Task) task;
    }

    void setPosition(int assigned) {
        position = assigned;
    }

    void activate() {
        state = ACTIVE;
    }

    boolean detach() {
        return STATE.compareAndSet(this, ACTIVE, DETACHED);
    }

    /** Returns false if the worker is detached. The monitor may detach it late, after its handler has resumed. */
    @Override
    public boolean markIdle() {
        return STATE.compareAndSet(this, ACTIVE, IDLE);
    }

    @Override
    public boolean wakeFromIdle() {
        return state == IDLE && STATE.compareAndSet(this, IDLE, ACTIVE);
    }

    @Override
    public boolean parkWhileIdle() {
        return parkWhile(IDLE);
    }

    /** Returns false if the pool was closed before the state changed. */
    private boolean parkWhile(int waiting) {
        while (state == waiting) {
            if (pool.isClosed()) {
                return false;
            }
            LockSupport.park(pool);
            Thread.interrupted(); // an interrupt that missed its handler must not cause a busy loop
        }
        return true;
    }

    void becomeSpare() {
        state = SPARE;
    }

    /** Tells a spare that it will never get a position. */
    void dismiss() {
        state = DISMISSED;
    }

    /** Parks until the worker gets a position. Returns false if it never will. */
    boolean parkWhileSpare() {
        return parkWhile(SPARE) && state != DISMISSED;
    }

    @Override
    public boolean shouldYield() {
        return state == DETACHED;
    }

    /** Returns the run counter, which is odd while a task is running. */
    long runs() {
        return runs;
    }

    /** Whether the worker is still in this run, and its thread is blocked. */
    boolean isBlockedIn(long run) {
        return switch (thread.getState()) {
            case WAITING, TIMED_WAITING, BLOCKED -> runs == run;
            default -> false;
        };
    }

    /** Whether this worker runs on a platform thread, to compensate for starved virtual threads. */
    boolean isCompensating() {
        return compensating;
    }

    boolean isIdle() {
        return state == IDLE;
    }

    void requestYield() {
        yieldRequested = true;
    }

    int position() {
        return position;
    }

    StealThrottle stealThrottle() {
        return stealThrottle;
    }

    /** Whether the local queue has tasks that other workers may steal. */
    boolean hasStealableTasks() {
        return !stealThrottle.isPaused() && !queue.isEmpty();
    }

    RunQueue queue() {
        return queue;
    }

    Thread thread() {
        return thread;
    }

    WorkerPool pool() {
        return pool;
    }
}
