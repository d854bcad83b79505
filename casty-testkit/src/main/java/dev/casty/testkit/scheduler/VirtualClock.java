package dev.casty.testkit.scheduler;

import dev.casty.runtime.time.Clock;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/** The clock of a simulation, which follows virtual time and starts at the same instant in every run. */
public final class VirtualClock implements Clock {
    private static final long START_MILLIS = 1_000_000_000_000L;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final SimulationScheduler scheduler;
    private final AtomicLong offsetMillis = new AtomicLong();

    public VirtualClock(SimulationScheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Shifts the wall clock, backwards if the argument is negative. */
    public void shift(long byMillis) {
        offsetMillis.addAndGet(byMillis);
    }

    @Override
    public long nanoTime() {
        return scheduler.now();
    }

    @Override
    public long wallMillis() {
        return START_MILLIS + offsetMillis.get() + scheduler.now() / NANOS_PER_MILLI;
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(wallMillis()).plusNanos(scheduler.now() % NANOS_PER_MILLI);
    }
}
