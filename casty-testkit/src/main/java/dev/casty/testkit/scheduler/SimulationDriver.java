package dev.casty.testkit.scheduler;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Lets fakes, probes and inboxes wait in virtual time and schedule callbacks on the simulation's scheduler. */
public record SimulationDriver(SimulationScheduler scheduler) {
    public Duration now() {
        return Duration.ofNanos(scheduler.now());
    }

    /**
     * Advances virtual time until the condition holds or the timeout expires, and returns whether it holds. The
     * condition is reevaluated early only after a call to {@link #signal}.
     */
    public boolean await(Duration timeout, BooleanSupplier condition) {
        if (timeout.isNegative()) {
            throw new IllegalArgumentException("the timeout must not be negative, but was " + timeout);
        }
        return scheduler.driveUntil(scheduler.now() + timeout.toNanos(), condition);
    }

    /** Signals that the condition of {@link #await} may have changed. */
    public void signal() {
        scheduler.wakeDriver();
    }

    /** Runs a task after a random delay, even if the system has crashed by then. */
    public void schedule(Duration minDelay, Duration maxDelay, Runnable task) {
        scheduler.schedule(scheduler.between(minDelay.toNanos(), maxDelay.toNanos()), task);
    }

    public void fail(AssertionError failure) {
        scheduler.fail(failure);
    }
}
