package dev.casty.runtime.durable.effects.context;

import dev.casty.runtime.time.Clock;
import java.util.concurrent.TimeUnit;

/**
 * The wall clock for the retention of request ids. It believes a jump only after that has lasted for an hour, so a
 * clock that is wrong for a while erases no ids. Until then it offers both times, and its users choose the one that
 * keeps an id longer. Thread-safe.
 */
public final class RetentionClock {
    private static final long TOLERANCE_MILLIS = 10_000;
    private static final long PROBATION_MILLIS = TimeUnit.HOURS.toMillis(1);

    private final Clock clock;

    /** The believed difference between the wall clock and the monotonic one. */
    private long offsetMillis;

    private boolean hasJumped;
    private long jumpedMillis;

    RetentionClock(Clock clock) {
        this.clock = clock;
        offsetMillis = clock.wallMillis() - monotonicMillis();
    }

    /** Returns the time up to which ids have expired. */
    public long earliestMillis() {
        long wall = clock.wallMillis();
        return Math.min(wall, believed(wall));
    }

    /** Returns the time from which the retention of a new id counts. */
    public long latestMillis() {
        long wall = clock.wallMillis();
        return Math.max(wall, believed(wall));
    }

    private synchronized long believed(long wallMillis) {
        long now = monotonicMillis();
        boolean differs = Math.abs(wallMillis - now - offsetMillis) > TOLERANCE_MILLIS;
        if (differs && !hasJumped) {
            jumpedMillis = now;
        }
        hasJumped = differs && now - jumpedMillis < PROBATION_MILLIS;
        if (!hasJumped) {
            offsetMillis = wallMillis - now;
        }
        return now + offsetMillis;
    }

    private long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanoTime());
    }
}
