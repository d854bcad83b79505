package dev.casty.testkit.scheduler;

import dev.casty.Cancellable;
import dev.casty.runtime.dispatch.Task;
import dev.casty.testkit.seeds.Decisions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The deterministic scheduler of a simulation: it keeps virtual time and uses the seed to choose the next step.
 *
 * <p>Handlers may block, so they run on {@link SimulatedThread}s, but only the thread that holds the <em>baton</em>
 * runs at any time. The <em>driver</em> (the test's thread) passes the baton to a worker when it waits. The worker runs
 * randomly chosen steps until the driver or a parked thread is chosen, and then passes the baton to that thread. A
 * worker whose step parks passes the baton to a free worker. Passing the baton establishes happens-before order, so
 * only the fields that other threads access are volatile.
 */
public final class SimulationScheduler {
    private static final int MAX_BATCH = 4;
    /** The number of steps that {@link #driveRandomSteps} runs has fewer than this many bits. */
    private static final int MAX_STEP_COUNT_BITS = 8;

    private final SplittableRandom random;
    private final Decisions decisions;
    private final LivelockDetector livelockDetector = new LivelockDetector();
    private final EventQueue events = new EventQueue();
    private final IdleTime idleTime = new IdleTime(events);
    private final List<SimulatedThread> parked = new ArrayList<>();
    private final ArrayDeque<SimulatedThread> idleWorkers = new ArrayDeque<>();
    private final Map<Thread, SimulatedThread> simulatedThreads = new HashMap<>();
    private final SimulatedThread driver;
    private long now;
    private long steps;
    private long stepLimit = Long.MAX_VALUE;
    private boolean isDriverAwaiting;
    private boolean isDriverInterruptible;

    /** The baton's holder. This field and the following ones are also accessed by threads without the baton. */
    private volatile SimulatedThread holder;

    private volatile @Nullable AssertionError failure;
    private volatile @Nullable StallError abandonedWith;
    private volatile boolean ended;

    public SimulationScheduler(SplittableRandom random, Decisions decisions) {
        this.random = random;
        this.decisions = decisions;
        driver = SimulatedThread.ofDriver(this, Thread.currentThread());
        simulatedThreads.put(Thread.currentThread(), driver);
        holder = driver;
    }

    // ---- scheduling

    public long now() {
        return now;
    }

    public long steps() {
        return steps;
    }

    int randomBatch() {
        int batch = 1 + random.nextInt(MAX_BATCH);
        return decisions.isNextEventRandom() ? batch : 1;
    }

    /** Returns a random time in the range, or the minimum if shrinking has removed this decision. */
    public long between(long minNanos, long maxNanos) {
        if (minNanos == maxNanos) {
            return minNanos;
        }
        long chosen = random.nextLong(minNanos, maxNanos + 1);
        return decisions.isNextEventRandom() ? chosen : minNanos;
    }

    /** Queues an actor's turn or a callback. */
    void submit(@Nullable SimulatedProcess process, Object work) {
        requireBaton();
        events.add(process, work);
    }

    /** Queues a callback that belongs to no process. */
    public void call(Runnable callback) {
        submit(null, callback);
    }

    public Cancellable schedule(long delayNanos, Runnable task) {
        return scheduleCheck(delayNanos, delayNanos, task);
    }

    /** Schedules a periodic check, which skipping idle time may postpone until {@code dueNanos} have passed. */
    public Cancellable scheduleCheck(long delayNanos, long dueNanos, Runnable task) {
        return scheduleCheck(null, delayNanos, dueNanos, task);
    }

    Cancellable scheduleCheck(@Nullable SimulatedProcess process, long delayNanos, long dueNanos, Runnable task) {
        requireBaton();
        return events.addAt(deadlineAfter(delayNanos), deadlineAfter(dueNanos), process, task);
    }

    /** Returns the time of the cluster's protocols, which stands still while idle time is skipped. */
    public long protocolTime() {
        return now - idleTime.skipped();
    }

    public IdleTime idleTime() {
        return idleTime;
    }

    /** Discards the steps and timers of a killed process. Its parked threads never resume. */
    void discardProcess(SimulatedProcess killed) {
        parked.removeIf(each -> each.process == killed);
        events.removeAll(killed);
    }

    // ---- passing the baton

    /** Runs all steps up to and including the given time. Driver only. */
    public void driveUntil(long time) {
        do {
            driver.permit = false;
            driver.deadline = time;
            yieldBaton(driver);
        } while (now < time);
    }

    /**
     * Runs until the given time or until the condition holds, and returns whether it holds. The condition is
     * reevaluated early only after a call to {@link #wakeDriver}. Driver only.
     */
    public boolean driveUntil(long time, BooleanSupplier condition) {
        isDriverAwaiting = true;
        boolean isOver = false;
        while (!isOver && !condition.getAsBoolean()) {
            driver.permit = false;
            driver.deadline = time;
            yieldBaton(driver);
            isOver = !driver.permit && now >= time;
        }
        isDriverAwaiting = false;
        return condition.getAsBoolean();
    }

    /**
     * Advances virtual time until the condition holds or the timeout expires, and returns whether it holds. The
     * condition is reevaluated early only after a call to {@link #wakeDriver}.
     */
    public boolean await(Duration timeout, BooleanSupplier condition) {
        if (timeout.isNegative()) {
            throw new IllegalArgumentException("the timeout must not be negative, but was " + timeout);
        }
        return driveUntil(now + timeout.toNanos(), condition);
    }

    /** Makes the driver runnable if it is waiting for a condition. */
    public void wakeDriver() {
        if (isDriverAwaiting) {
            driver.permit = true;
            driver.sequence = events.nextSequence();
        }
    }

    /** Runs a random number of ready steps, or all of them if shrinking has removed this decision. Driver only. */
    public void driveRandomSteps() {
        int bound = 1 << random.nextInt(MAX_STEP_COUNT_BITS);
        int count = random.nextInt(bound);
        if (decisions.isNextChoiceRandom()) {
            stepLimit = steps + count;
        }
        driveUntil(now);
        stepLimit = Long.MAX_VALUE;
    }

    /**
     * Makes the current thread the driver.
     *
     * @param isInterruptible whether an interrupt of the waiting driver abandons the simulation, as for a timeout
     */
    public void driveFromHere(boolean isInterruptible) {
        isDriverInterruptible = isInterruptible;
        simulatedThreads.remove(driver.thread());
        driver.moveTo(Thread.currentThread());
        simulatedThreads.put(Thread.currentThread(), driver);
    }

    /** Parks the current thread in virtual time, and lets other threads run. */
    void park(long nanos) {
        var simulated = current();
        if (simulated.permit || Thread.currentThread().isInterrupted()) {
            simulated.permit = false;
            return;
        }
        simulated.deadline = deadlineAfter(nanos);
        if (simulated != driver) {
            parked.add(simulated);
        }
        yieldBaton(simulated);
        parked.remove(simulated);
        simulated.permit = false;
    }

    void unpark(Thread thread) {
        requireBaton();
        var simulated = simulatedThreads.get(thread);
        if (simulated != null) {
            simulated.permit = true;
            simulated.sequence = events.nextSequence();
        }
    }

    /**
     * Fails the test if the current thread doesn't hold the baton.
     *
     * @throws IllegalStateException with the same message, to stop the offending thread
     */
    private void requireBaton() {
        if (holder.thread() != Thread.currentThread() && !ended) {
            var text = ForeignThreadReport.describe(Thread.currentThread());
            failure = new AssertionError(text);
            throw new IllegalStateException(text);
        }
    }

    private long deadlineAfter(long nanos) {
        return nanos > Long.MAX_VALUE - now ? Long.MAX_VALUE : now + Math.max(0, nanos);
    }

    private SimulatedThread current() {
        var simulated = simulatedThreads.get(Thread.currentThread());
        if (simulated == null) {
            throw new IllegalStateException("thread '" + Thread.currentThread().getName()
                    + "' is not part of the simulation: only the thread that created it and its actors may wait in it");
        }
        return simulated;
    }

    private void yieldBaton(SimulatedThread simulated) {
        if (simulated == driver) {
            waitAsDriver();
        } else {
            passBaton(idleWorker());
            simulated.awaitBaton();
        }
    }

    private void waitAsDriver() {
        if (!isAbandoned()) {
            passBaton(idleWorker());
            if (!isDriverInterruptible) {
                driver.awaitBaton();
            } else if (!driver.awaitBatonUnlessInterrupted()) {
                abandon(StallError.interrupted());
            }
        }
        var error = failure();
        if (error != null) {
            throw error;
        }
    }

    private void passBaton(SimulatedThread next) {
        holder = next;
        next.giveBaton();
    }

    private SimulatedThread idleWorker() {
        var simulated = idleWorkers.pollLast();
        if (simulated == null) {
            simulated = SimulatedThread.ofWorker(this);
            simulatedThreads.put(simulated.thread(), simulated);
        }
        return simulated;
    }

    /** Runs steps on a worker until another thread is chosen, and passes the baton to that thread. */
    void runSteps(SimulatedThread self) {
        while (!ended) {
            var next = choose();
            if (next instanceof SimulatedThread simulated) {
                idleWorkers.addLast(self);
                passBaton(simulated);
                return;
            }
            self.runStep((EventQueue.Step) next);
        }
    }

    /** Returns the next step to run or thread to resume. Advances virtual time if nothing is ready. */
    private Object choose() {
        if (failure != null || steps >= stepLimit) {
            return driver;
        }
        steps++;
        while (true) {
            events.releaseDueTimers(now);
            var runnable = runnable();
            int choices = events.size() + runnable.size() + (driver.permit ? 1 : 0);
            if (choices > 0) {
                int choice = random.nextInt(choices);
                return checkForLivelock(
                        pick(choices == 1 || decisions.isNextEventRandom() ? choice : oldest(runnable), runnable));
            }
            if (driver.deadline <= now) {
                livelockDetector.reset();
                return driver;
            }
            now += idleTime.skip(now, this::nextDeadline);
            now = Math.min(nextDeadline(), events.nextTime());
            livelockDetector.onTimeAdvanced();
        }
    }

    /** Returns the parked threads that can resume. Avoids allocating, because most steps find none. */
    private List<SimulatedThread> runnable() {
        var runnable = List.<SimulatedThread>of();
        for (int i = 0; i < parked.size(); i++) {
            var simulated = parked.get(i);
            if (simulated.permit || simulated.deadline <= now) {
                runnable = runnable.isEmpty() ? new ArrayList<>() : runnable;
                runnable.add(simulated);
            }
        }
        return runnable;
    }

    private Object checkForLivelock(Object next) {
        if (next == driver) {
            livelockDetector.reset();
        } else if (livelockDetector.exceedsLimitWith(next instanceof EventQueue.Step step ? step.work() : next)) {
            failure = new AssertionError(livelockDetector.describe());
            return driver;
        }
        return next;
    }

    /** Returns the index, for {@link #pick}, of the step or thread that has been ready the longest. */
    private int oldest(List<SimulatedThread> runnable) {
        int driversChoice = events.size() + runnable.size();
        int oldest = driversChoice;
        long minSequence = driver.permit ? driver.sequence : Long.MAX_VALUE;
        for (int choice = 0; choice < driversChoice; choice++) {
            long number =
                    choice < events.size() ? events.sequenceAt(choice) : runnable.get(choice - events.size()).sequence;
            if (number < minSequence) {
                minSequence = number;
                oldest = choice;
            }
        }
        return oldest;
    }

    private Object pick(int choice, List<SimulatedThread> runnable) {
        if (choice < events.size()) {
            return events.take(choice);
        }
        int index = choice - events.size();
        return index < runnable.size() ? runnable.get(index) : driver;
    }

    /** Returns the time at which the next thread resumes. */
    private long nextDeadline() {
        long next = driver.deadline;
        for (var simulated : parked) {
            next = Math.min(next, simulated.deadline);
        }
        return next;
    }

    // ---- shutdown

    List<Task> running() {
        return parked.stream()
                .flatMap(each -> Stream.ofNullable(each.currentWork()))
                .toList();
    }

    void interruptRunning() {
        for (var simulated : parked) {
            simulated.thread().interrupt();
            simulated.permit = true;
            simulated.sequence = events.nextSequence();
        }
    }

    /** Runs the remaining ready steps without advancing time. */
    void runRemainingSteps() {
        if (Thread.currentThread() == driver.thread()) {
            driveUntil(now);
        }
    }

    /** Stops the idle workers. Parked threads stay blocked, as they would after closing a real system. */
    public void end() {
        ended = true;
        for (var worker = idleWorkers.poll(); worker != null; worker = idleWorkers.poll()) {
            worker.giveBaton();
        }
    }

    /** Returns the thread that holds the baton. Safe to call from any thread. */
    public SimulatedThread holder() {
        return holder;
    }

    /**
     * Stops scheduling, interrupts the running thread, and makes the driver throw. Safe to call from any thread. The
     * running thread may ignore the interrupt, so the simulation's state must not be used afterwards.
     */
    public void abandon(StallError reason) {
        abandonedWith = reason;
        ended = true;
        holder.thread().interrupt();
        driver.giveBaton();
    }

    public boolean isAbandoned() {
        return abandonedWith != null;
    }

    boolean hasEnded() {
        return ended;
    }

    /** Makes the driver throw the error when it next resumes. */
    public void fail(AssertionError error) {
        failure = error;
    }

    public boolean hasFailed() {
        return failure() != null;
    }

    @Nullable
    public AssertionError failure() {
        return isAbandoned() ? abandonedWith : failure;
    }
}
