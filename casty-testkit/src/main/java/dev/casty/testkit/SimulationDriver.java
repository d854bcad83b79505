package dev.casty.testkit;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Lets fakes, probes and inboxes wait in virtual time and schedule callbacks on the simulation's scheduler. */
record SimulationDriver(SimulationScheduler scheduler) {
    Duration now() {
        return Duration.ofNanos(scheduler.now());
    }

    /**
     * Advances virtual time until the condition holds or the timeout expires, and returns whether it holds. The
     * condition is reevaluated early only after a call to {@link #changed}.
     */
    boolean await(Duration atMost, BooleanSupplier condition) {
        if (atMost.isNegative()) {
            throw new IllegalArgumentException("the timeout must not be negative, but was " + atMost);
        }
        return scheduler.driveUntil(scheduler.now() + atMost.toNanos(), condition);
    }

    /** Signals that the condition of {@link #await} may have changed. */
    void changed() {
        scheduler.wakeDriver();
    }

    /** Runs a task after a random delay, even if the system has crashed by then. */
    void later(Duration least, Duration most, Runnable what) {
        scheduler.schedule(scheduler.between(least.toNanos(), most.toNanos()), what);
    }

    void fail(AssertionError failure) {
        scheduler.fail(failure);
    }
}
