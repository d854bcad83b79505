package dev.casty.testkit;

import dev.casty.Cancellable;
import dev.casty.runtime.dispatch.Task;
import dev.casty.runtime.time.Scheduler;
import dev.casty.testkit.seeds.Decisions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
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
final class SimulationScheduler implements Scheduler {
    private static final int MAX_BATCH = 4;
    /** The number of steps that {@link #driveForAWhile} runs has fewer than this many bits. */
    private static final int MOST_BITS = 8;

    private final SplittableRandom random;
    private final Decisions decisions;
    private final Unrest unrest = new Unrest();
    private final Agenda agenda = new Agenda();
    private final List<SimulatedThread> parked = new ArrayList<>();
    private final ArrayDeque<SimulatedThread> free = new ArrayDeque<>();
    private final Map<Thread, SimulatedThread> simulatedThreads = new HashMap<>();
    private final SimulatedThread driver;
    private long now;
    private long steps;
    private long driversStep = Long.MAX_VALUE;
    private boolean driverLooks;
    private boolean isDriverInterruptible;

    /** The baton's holder. This field and the following ones are also accessed by threads without the baton. */
    private volatile SimulatedThread holder;

    private volatile @Nullable AssertionError failure;
    private volatile @Nullable StandstillError abandonedWith;
    private volatile boolean ended;

    SimulationScheduler(SplittableRandom random, Decisions decisions) {
        this.random = random;
        this.decisions = decisions;
        driver = SimulatedThread.ofDriver(this, Thread.currentThread());
        simulatedThreads.put(Thread.currentThread(), driver);
        holder = driver;
    }

    // ---- scheduling

    long now() {
        return now;
    }

    long steps() {
        return steps;
    }

    int randomBatch() {
        int batch = 1 + random.nextInt(MAX_BATCH);
        return decisions.byChance() ? batch : 1;
    }

    /** Returns a random time in the range, or the minimum if shrinking has removed this decision. */
    long between(long leastNanos, long mostNanos) {
        if (leastNanos == mostNanos) {
            return leastNanos;
        }
        long chosen = random.nextLong(leastNanos, mostNanos + 1);
        return decisions.byChance() ? chosen : leastNanos;
    }

    /** Queues an actor's turn or a callback. */
    void perform(@Nullable SimulatedProcess process, Object what) {
        requireBaton();
        agenda.add(process, what);
    }

    /** Queues a callback that belongs to no process. */
    void call(Runnable callback) {
        perform(null, callback);
    }

    @Override
    public Cancellable schedule(long delayNanos, Runnable task) {
        return schedule(null, delayNanos, task);
    }

    Cancellable schedule(@Nullable SimulatedProcess process, long delayNanos, Runnable task) {
        requireBaton();
        return agenda.addAt(later(delayNanos), process, task);
    }

    /** Discards the steps and timers of a killed process. Its parked threads never resume. */
    void forget(SimulatedProcess killed) {
        parked.removeIf(each -> each.process == killed);
        agenda.forget(killed);
    }

    @Override
    public void shutdown() {
        // Pending timers still fire if the test advances time.
    }

    // ---- passing the baton

    /** Runs all steps up to and including the given time. Driver only. */
    void driveUntil(long time) {
        do {
            driver.permit = false;
            driver.deadline = time;
            giveAwayAndWait(driver);
        } while (now < time);
    }

    /**
     * Runs until the given time or until the condition holds, and returns whether it holds. The condition is
     * reevaluated early only after a call to {@link #wakeDriver}. Driver only.
     */
    boolean driveUntil(long time, BooleanSupplier condition) {
        driverLooks = true;
        boolean isOver = false;
        while (!isOver && !condition.getAsBoolean()) {
            driver.permit = false;
            driver.deadline = time;
            giveAwayAndWait(driver);
            isOver = !driver.permit && now >= time;
        }
        driverLooks = false;
        return condition.getAsBoolean();
    }

    /** Makes the driver runnable if it is waiting for a condition. */
    void wakeDriver() {
        if (driverLooks) {
            driver.permit = true;
            driver.number = agenda.nextNumber();
        }
    }

    /** Runs a random number of ready steps, or all of them if shrinking has removed this decision. Driver only. */
    void driveForAWhile() {
        int most = 1 << random.nextInt(MOST_BITS);
        int some = random.nextInt(most);
        if (decisions.chooseByChance()) {
            driversStep = steps + some;
        }
        driveUntil(now);
        driversStep = Long.MAX_VALUE;
    }

    /**
     * Makes the current thread the driver.
     *
     * @param isInterruptible whether an interrupt of the waiting driver abandons the simulation, as for a timeout
     */
    void driveFromHere(boolean isInterruptible) {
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
        simulated.deadline = later(nanos);
        if (simulated != driver) {
            parked.add(simulated);
        }
        giveAwayAndWait(simulated);
        parked.remove(simulated);
        simulated.permit = false;
    }

    void unpark(Thread thread) {
        requireBaton();
        var simulated = simulatedThreads.get(thread);
        if (simulated != null) {
            simulated.permit = true;
            simulated.number = agenda.nextNumber();
        }
    }

    /**
     * Fails the test if the current thread doesn't hold the baton.
     *
     * @throws IllegalStateException with the same message, to stop the offending thread
     */
    private void requireBaton() {
        if (holder.thread() != Thread.currentThread() && !ended) {
            var text = ForeignThread.describe(Thread.currentThread());
            failure = new AssertionError(text);
            throw new IllegalStateException(text);
        }
    }

    private long later(long nanos) {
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

    private void giveAwayAndWait(SimulatedThread simulated) {
        if (simulated == driver) {
            waitAsDriver();
        } else {
            pass(freeThread());
            simulated.awaitBaton();
        }
    }

    private void waitAsDriver() {
        if (!isAbandoned()) {
            pass(freeThread());
            if (!isDriverInterruptible) {
                driver.awaitBaton();
            } else if (!driver.awaitBatonUnlessInterrupted()) {
                abandon(StandstillError.interrupted());
            }
        }
        var wrong = failure();
        if (wrong != null) {
            throw wrong;
        }
    }

    private void pass(SimulatedThread next) {
        holder = next;
        next.giveBaton();
    }

    private SimulatedThread freeThread() {
        var simulated = free.pollLast();
        if (simulated == null) {
            simulated = SimulatedThread.ofWorker(this);
            simulatedThreads.put(simulated.thread(), simulated);
        }
        return simulated;
    }

    /** Runs steps on a worker until another thread is chosen, and passes the baton to that thread. */
    void play(SimulatedThread self) {
        while (!ended) {
            var next = choose();
            if (next instanceof SimulatedThread simulated) {
                free.addLast(self);
                pass(simulated);
                return;
            }
            self.play((Agenda.Step) next);
        }
    }

    /** Returns the next step to run or thread to resume. Advances virtual time if nothing is ready. */
    private Object choose() {
        if (failure != null || steps >= driversStep) {
            return driver;
        }
        steps++;
        while (true) {
            agenda.reach(now);
            var awake = awake();
            int choices = agenda.size() + awake.size() + (driver.permit ? 1 : 0);
            if (choices > 0) {
                int choice = random.nextInt(choices);
                return unlessRestless(pick(choices == 1 || decisions.byChance() ? choice : oldest(awake), awake));
            }
            if (driver.deadline <= now) {
                unrest.ends();
                return driver;
            }
            now = nextTime();
            unrest.timePasses();
        }
    }

    /** Returns the parked threads that can resume. Avoids allocating, because most steps find none. */
    private List<SimulatedThread> awake() {
        var awake = List.<SimulatedThread>of();
        for (int i = 0; i < parked.size(); i++) {
            var simulated = parked.get(i);
            if (simulated.permit || simulated.deadline <= now) {
                awake = awake.isEmpty() ? new ArrayList<>() : awake;
                awake.add(simulated);
            }
        }
        return awake;
    }

    private Object unlessRestless(Object next) {
        if (next == driver) {
            unrest.ends();
        } else if (unrest.grows(next instanceof Agenda.Step step ? step.what() : next)) {
            failure = new AssertionError(unrest.describe());
            return driver;
        }
        return next;
    }

    /** Returns the index, for {@link #pick}, of the step or thread that has been ready the longest. */
    private int oldest(List<SimulatedThread> awake) {
        int driversChoice = agenda.size() + awake.size();
        int oldest = driversChoice;
        long least = driver.permit ? driver.number : Long.MAX_VALUE;
        for (int choice = 0; choice < driversChoice; choice++) {
            long number = choice < agenda.size() ? agenda.numberOf(choice) : awake.get(choice - agenda.size()).number;
            if (number < least) {
                least = number;
                oldest = choice;
            }
        }
        return oldest;
    }

    private Object pick(int choice, List<SimulatedThread> awake) {
        if (choice < agenda.size()) {
            return agenda.take(choice);
        }
        int index = choice - agenda.size();
        return index < awake.size() ? awake.get(index) : driver;
    }

    private long nextTime() {
        long next = Math.min(driver.deadline, agenda.nextTime());
        for (var simulated : parked) {
            next = Math.min(next, simulated.deadline);
        }
        return next;
    }

    // ---- shutdown

    List<Task> running() {
        var tasks = new ArrayList<Task>();
        for (var simulated : parked) {
            var task = simulated.currentWork();
            if (task != null) {
                tasks.add(task);
            }
        }
        return tasks;
    }

    void interruptRunning() {
        for (var simulated : parked) {
            simulated.thread().interrupt();
            simulated.permit = true;
            simulated.number = agenda.nextNumber();
        }
    }

    /** Runs the remaining ready steps without advancing time. */
    void runLeftovers() {
        if (Thread.currentThread() == driver.thread()) {
            driveUntil(now);
        }
    }

    /** Stops the idle workers. Parked threads stay blocked, as they would after closing a real system. */
    void end() {
        ended = true;
        for (@Nullable SimulatedThread simulated = free.poll(); simulated != null; simulated = free.poll()) {
            simulated.giveBaton();
        }
    }

    /** Returns the thread that holds the baton. Safe to call from any thread. */
    SimulatedThread holder() {
        return holder;
    }

    /**
     * Stops scheduling, interrupts the running thread, and makes the driver throw. Safe to call from any thread. The
     * running thread may ignore the interrupt, so the simulation's state must not be used afterwards.
     */
    void abandon(StandstillError reason) {
        abandonedWith = reason;
        ended = true;
        holder.thread().interrupt();
        driver.giveBaton();
    }

    boolean isAbandoned() {
        return abandonedWith != null;
    }

    boolean hasEnded() {
        return ended;
    }

    /** Makes the driver throw the error when it next resumes. */
    void fail(AssertionError wrong) {
        failure = wrong;
    }

    boolean hasFailed() {
        return failure() != null;
    }

    @Nullable
    AssertionError failure() {
        return isAbandoned() ? abandonedWith : failure;
    }
}
