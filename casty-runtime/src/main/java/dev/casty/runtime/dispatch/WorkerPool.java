package dev.casty.runtime.dispatch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The production dispatcher: a work-stealing pool of long-lived virtual threads that run actors, by default one per
 * core. The design largely follows Go's scheduler, which solves the same problem.
 *
 * <p><b>Queues.</b> Each worker has a local {@link RunQueue}, and a hand-off slot for the actor that its current actor
 * has just made runnable, so a conversation stays in one core's cache and needs no wake-ups. Tasks from outside the
 * pool go to a shared queue. A task that has used up its batch goes to the local queue, but lets a shared task run
 * first. A worker polls its hand-off slot, its local queue and the shared queue, and finally steals. Periodically it
 * polls the shared queue first, so that no task starves behind a busy worker.
 *
 * <p><b>Locality.</b> Actors that message each other are faster on one core; see {@link StealThrottle}.
 *
 * <p><b>Idle workers.</b> A worker without work spins briefly and then parks. Adding a task wakes one worker, unless
 * one is already searching, which then wakes the next; see {@link IdleWorkers}.
 *
 * <p><b>Blocking handlers.</b> A blocked virtual thread occupies no core, but the worker's other tasks must not wait
 * for it. The worker is therefore <i>detached</i>: its tasks move to the shared queue, and a spare or new worker takes
 * its position. When it resumes, it finishes the current message, resubmits its actor and becomes a spare. A worker
 * that blocks in {@code ask} detaches itself. The {@link WorkerMonitor} detects any other blocking from the thread's state,
 * so blocking calls need no hook. A worker may resume just as it is detached, so its tasks are only ever taken with
 * thread-safe operations.
 *
 * <p><b>Handlers that occupy a carrier.</b> During a long computation, native code, or file or process I/O, no other
 * virtual thread can run on that carrier. If all carriers are occupied, workers on platform threads take over; see
 * {@link StarvationMonitor}.
 */
public final class WorkerPool implements Dispatcher {
    private static final int BATCH = 64;

    /** The number of shared callbacks after which a waiting actor gets a turn. */
    private static final int MAX_OVERTAKES = 1_000;
    /** Spins before a waiting platform thread parks: a few microseconds, less than parking and waking cost. */
    private static final int WAITING_SPINS = 500;
    /** The number of consecutive failed spins after which callers park at once while no worker is searching. */
    private static final int MAX_WAITING_MISSES = 8;

    /** Yields before a waiting virtual thread parks. One of the threads it yields to may produce the reply. */
    private static final int WAITING_YIELDS = 4;
    /** The closed pool whose remaining tasks the current thread is running. */
    private static final ScopedValue<WorkerPool> DRAINING = ScopedValue.newInstance();

    private final AtomicReferenceArray<Worker> active;
    private final Queue<Task> shared = new ConcurrentLinkedQueue<>();

    /** Callbacks mostly hand finished work to its callers, so they overtake the actors that wait to start more. */
    private final Queue<Task> sharedCallbacks = new ConcurrentLinkedQueue<>();

    /** Updated without synchronization, because it only has to be roughly right. */
    private int overtakes;

    private final IdleWorkers idleWorkers = new IdleWorkers(this::hasWork, this::wakeAny);
    private final WorkerThreads threads;
    private final WorkerMonitor monitor;

    /** Shared by the platform threads that wait for a running actor, so that a slow actor doesn't make them spin. */
    private final SpinPolicy runningReceiverPolicy = new SpinPolicy(MAX_WAITING_MISSES);

    private volatile boolean closed;

    /** Starts a pool with this many active workers. */
    public WorkerPool(String name, int parallelism) {
        threads = new WorkerThreads(this, name);
        active = new AtomicReferenceArray<>(parallelism);
        for (int position = 0; position < parallelism; position++) {
            activate(threads.next(), position);
        }
        monitor = new WorkerMonitor(name, this, threads.all());
        for (int position = 0; position < parallelism; position++) {
            active.get(position).thread().start();
        }
        monitor.start();
    }

    /** Sets the position before the state, so that an active worker can always be found for waking or stealing. */
    private void activate(Worker worker, int position) {
        worker.setPosition(position);
        active.set(position, worker);
        worker.activate();
    }

    @Override
    public void execute(Task task) {
        var worker = currentWorker();
        if (worker != null) {
            worker.handOff(task);
        } else if (WakeUpBatch.isOpen()) {
            WakeUpBatch.wake(() -> share(task));
        } else {
            share(task);
        }
    }

    @Override
    public void executeLater(Task task) {
        var worker = currentWorker();
        if (worker != null) {
            worker.enqueueBehindShared(task);
        } else {
            share(task);
        }
    }

    /** Runs a user callback, such as a future's stage or an event subscriber. Any number of callbacks may block. */
    public void executeCallback(Runnable callback) {
        var worker = currentWorker();
        if (worker != null) {
            worker.addCallback(callback);
        } else {
            var batch = new CallbackBatch(null);
            batch.add(callback);
            execute(batch);
        }
    }

    private @Nullable Worker currentWorker() {
        return Runner.current() instanceof Worker worker && worker.pool() == this ? worker : null;
    }

    /** Adds a task to the shared queue, and ensures that a worker will find it. */
    void share(Task task) {
        (task instanceof CallbackBatch ? sharedCallbacks : shared).add(task);
        if (closed) {
            runLeftovers();
        } else {
            signal();
        }
    }

    /** Wakes an idle worker, unless one is already searching. Call it after adding a task. */
    void signal() {
        if (threads.isStarved()) {
            wakeAnother();
        } else {
            idleWorkers.signal();
        }
    }

    /** Wakes a worker even if another is searching, because the searcher may have lost its carrier to a computation. */
    private void wakeAnother() {
        if (idleWorkers.idle() > 0) {
            idleWorkers.signalAnyway();
        }
    }

    private boolean wakeAny() {
        for (int position = 0; position < active.length(); position++) {
            var worker = active.get(position);
            if (worker.wakeFromIdle()) {
                LockSupport.unpark(worker.thread());
                // Don't leave this to the worker, which may not get a carrier.
                monitor.wake();
                return true;
            }
        }
        return false;
    }

    @Nullable
    Task pollShared() {
        if (!sharedCallbacks.isEmpty() && (shared.isEmpty() || ++overtakes % MAX_OVERTAKES != 0)) {
            var callbacks = sharedCallbacks.poll();
            if (callbacks != null) {
                return callbacks;
            }
        }
        var task = shared.poll();
        return task == null ? sharedCallbacks.poll() : task;
    }

    /**
     * Finds a task for a worker that has none, and parks the worker until there is one. Returns null if the pool is
     * closed or the worker was detached.
     */
    @Nullable
    Task search(Worker worker) {
        worker.recordOutOfWork();
        idleWorkers.beginSearch();
        while (true) {
            // One spinning worker is enough. It wakes others if there is more work, and a second would only take a core
            // from the producers.
            var task = worker.findTask(idleWorkers.isOneSearching());
            if (task != null) {
                idleWorkers.endSearch();
                return task;
            }
            if (worker.isCompensating() && !threads.isStarved()) {
                replace(worker);
            }
            if (!idleWorkers.sleep(worker)) {
                return null;
            }
            monitor.wake();
        }
    }

    /** Steals a task from another worker's queue, and moves half of the remaining tasks to the thief's queue. */
    @Nullable
    Task steal(Worker thief, int start) {
        for (int i = 0; i < active.length(); i++) {
            var victim = active.get(Math.floorMod(start + i, active.length()));
            if (victim != thief && victim.hasStealableTasks()) {
                var task = victim.queue().poll();
                if (task != null) {
                    thief.recordSteal(victim);
                    for (int more = victim.queue().size() / 2; more > 0; more--) {
                        var another = victim.queue().poll();
                        if (another == null) {
                            break;
                        }
                        thief.enqueue(another);
                    }
                    return task;
                }
            }
        }
        return null;
    }

    /** Whether any task is available to an idle worker. */
    boolean hasWork() {
        if (!shared.isEmpty() || !sharedCallbacks.isEmpty()) {
            return true;
        }
        for (int position = 0; position < active.length(); position++) {
            if (active.get(position).hasStealableTasks()) {
                return true;
            }
        }
        return false;
    }

    /** Whether all workers are idle. */
    boolean isIdle() {
        return idleWorkers.idle() >= active.length();
    }

    int parallelism() {
        return active.length();
    }

    Worker activeAt(int position) {
        return active.get(position);
    }

    /** Gives a blocked worker's position to another worker. Thread-safe and idempotent. */
    void replace(Worker blocked) {
        if (!blocked.detach()) {
            return;
        }
        int position = blocked.position();
        var successor = threads.next();
        activate(successor, position);
        blocked.shareAll();
        blocked.shareCallbacks();
        threads.wake(successor);
        monitor.wake();
    }

    WorkerThreads threads() {
        return threads;
    }

    /** Ends compensation, and wakes the idle compensation workers so that they hand their positions back. */
    void recover() {
        threads.recover();
        for (int position = 0; position < active.length(); position++) {
            var worker = active.get(position);
            if (worker.isCompensating() && idleWorkers.wake(worker)) {
                LockSupport.unpark(worker.thread());
            }
        }
    }

    /** Wakes a worker if tasks are waiting, in case the current searcher has no carrier. */
    void wakeIfWorkWaits() {
        if (hasWork()) {
            wakeAnother();
        }
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public int batchSize() {
        return BATCH;
    }

    @Override
    public boolean awaitBriefly(BooleanSupplier done) {
        if (idleWorkers.isAnySearching()) {
            var worker = currentWorker();
            if (worker != null) {
                worker.shareNext();
            }
            if (Thread.currentThread().isVirtual()) {
                yieldUntil(done);
            } else if (!threads.isStarved()) {
                // During starvation, the thread that has to reply may be waiting for this very core.
                spin(done);
            }
        } else if (isPlatformCallerWithFreeCore()) {
            // The receiver's worker may have taken the request already, or may still be ending the previous batch.
            if (runningReceiverPolicy.shouldSpin()) {
                spin(done);
            }
            runningReceiverPolicy.record(done.getAsBoolean());
        }
        return done.getAsBoolean();
    }

    private boolean isPlatformCallerWithFreeCore() {
        return !Thread.currentThread().isVirtual() && idleWorkers.idle() > 0 && !threads.isStarved();
    }

    /** A spinning virtual thread keeps its carrier from the actors it waits for; hundreds would stall the pool. */
    @SuppressWarnings("ThreadPriorityCheck") // the yield is only an optimization
    private static void yieldUntil(BooleanSupplier done) {
        for (int yields = 0; yields < WAITING_YIELDS && !done.getAsBoolean(); yields++) {
            Thread.yield();
        }
    }

    private static void spin(BooleanSupplier done) {
        for (int spins = 0; spins < WAITING_SPINS && !done.getAsBoolean(); spins++) {
            Thread.onSpinWait();
        }
    }

    @Override
    public void park(long nanos) {
        var worker = currentWorker();
        if (worker != null && worker.task() != null) {
            replace(worker);
        }
        if (nanos == Long.MAX_VALUE) {
            LockSupport.park(this);
        } else {
            LockSupport.parkNanos(this, nanos);
        }
    }

    @Override
    public void expectBlocking() {
        monitor.startSentinel(() -> true);
    }

    @Override
    public void unpark(Thread thread) {
        LockSupport.unpark(thread);
    }

    @Override
    public Load load() {
        int busy = 0;
        int waiting = 0;
        for (var worker : threads.all()) {
            long run = worker.runs();
            if (WorkerMonitor.isRunning(run)) {
                if (worker.isBlockedIn(run)) {
                    waiting++;
                } else {
                    busy++;
                }
            }
        }
        return new Load(active.length(), busy, waiting);
    }

    @Override
    public List<Task> running() {
        return runningTasks().stream().map(RunningTask::task).toList();
    }

    @Override
    public List<RunningTask> runningTasks() {
        var tasks = new ArrayList<RunningTask>();
        for (var worker : threads.all()) {
            var task = worker.task();
            if (task != null && !(task instanceof CallbackBatch)) {
                tasks.add(new RunningTask(task, worker.thread(), monitor.nanosOf(worker)));
            }
        }
        return tasks;
    }

    @Override
    public List<Task> exiting() {
        return runningTasks().stream()
                .filter(WorkerPool::hasCalledExit)
                .map(RunningTask::task)
                .toList();
    }

    private static boolean hasCalledExit(RunningTask running) {
        return Arrays.stream(Objects.requireNonNull(running.thread()).getStackTrace())
                .anyMatch(each -> each.getClassName().equals(Runtime.class.getName())
                        && each.getMethodName().equals("exit"));
    }

    @Override
    public void interruptRunning() {
        for (var worker : threads.all()) {
            var task = worker.task();
            if (task != null && !(task instanceof CallbackBatch)) {
                worker.thread().interrupt();
            }
        }
    }

    @Override
    public void shutdown() {
        closed = true;
        monitor.stop();
        for (var worker : threads.all()) {
            LockSupport.unpark(worker.thread());
        }
        runLeftovers();
    }

    /**
     * Runs the tasks that were submitted during or after shutdown: stopped actors, whose messages become dead letters.
     * Uses the caller's thread, because no worker is left.
     */
    private void runLeftovers() {
        if (DRAINING.isBound() && DRAINING.get() == this) {
            return; // the loop in the outer call will run the new task
        }
        ScopedValue.where(DRAINING, this).run(() -> {
            for (var task = pollShared(); task != null; task = pollShared()) {
                runLeftover(task);
            }
        });
    }

    private static void runLeftover(Task task) {
        if (task instanceof CallbackBatch callbacks) {
            callbacks.runWithoutWorkers();
            return;
        }
        try {
            Runner.Borrowed.runHere(task);
        } catch (Throwable e) {
            Worker.report(e);
        }
    }
}
