package dev.casty.testkit.scheduler;

import dev.casty.Cancellable;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.time.Scheduler;
import java.util.SplittableRandom;

/** A simulated process. Once it is killed, its blocked handlers never resume and its timers never fire. */
public final class SimulatedProcess implements Scheduler {
    private final SimulationScheduler scheduler;
    /** The context class loader of the thread that started the process, which determines its actor classes. */
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

    private boolean killed;

    public SimulatedProcess(SimulationScheduler scheduler) {
        this.scheduler = scheduler;
    }

    ClassLoader loader() {
        return loader;
    }

    public void kill() {
        killed = true;
        scheduler.discardProcess(this);
    }

    boolean isKilled() {
        return killed;
    }

    /** Returns the platform on which the process's actor system runs. */
    public Platform platform(VirtualClock clock, SplittableRandom random) {
        var dispatcher = new SimulatedDispatcher(scheduler, this);
        return new Platform(clock, this, dispatcher, callback -> scheduler.submit(this, callback), random);
    }

    @Override
    public Cancellable schedule(long delayNanos, Runnable task) {
        return scheduleCheck(delayNanos, delayNanos, task);
    }

    @Override
    public void shutdown() {
        // Pending timers still fire if the test advances time.
    }

    @Override
    public Cancellable scheduleCheck(long delayNanos, long dueNanos, Runnable task) {
        return scheduler.scheduleCheck(this, delayNanos, dueNanos, task);
    }
}
