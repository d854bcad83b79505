package dev.casty.runtime.time;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** A delay that doubles with each use, up to a maximum. Not thread-safe. */
public final class ExponentialBackoff {
    private final long initialNanos;
    private final long maxNanos;
    private long nanos;

    /** Creates a backoff. The initial delay must be positive, and at most {@code max}. */
    public ExponentialBackoff(Duration initial, Duration max) {
        initialNanos = initial.toNanos();
        maxNanos = max.toNanos();
        nanos = initialNanos;
    }

    /** Creates a backoff whose initial and maximum delays are given in milliseconds. */
    public static ExponentialBackoff ofMillis(long initial, long max) {
        return new ExponentialBackoff(Duration.ofMillis(initial), Duration.ofMillis(max));
    }

    public long currentNanos() {
        return nanos;
    }

    /** Returns the current delay, and then doubles it. */
    public long nextNanos() {
        long current = nanos;
        increase();
        return current;
    }

    /** Like {@link #nextNanos()}, but shortens the result by up to half, so that competitors don't retry in waves. */
    public long nextNanos(RandomGenerator jitter) {
        long ceiling = nextNanos();
        return jitter.nextLong(ceiling / 2, ceiling + 1);
    }

    public void increase() {
        nanos = nanos > maxNanos / 2 ? maxNanos : 2 * nanos;
    }

    /** Returns whether the delay is longer than the initial one. */
    public boolean hasIncreased() {
        return nanos > initialNanos;
    }

    public void reset() {
        nanos = initialNanos;
    }
}
