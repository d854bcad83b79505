package dev.casty.cluster.replicated.paxos;

import java.util.random.RandomGenerator;

/**
 * The time after which a proposer retries an undecided round. A retry discards the votes that are on their way, so the
 * interval follows the duration of recent rounds, like TCP's retransmission timeout. Runs on the loop.
 */
final class RetryInterval {
    private static final long MIN_NANOS = 250_000_000;
    /** The next round may have two phases where the last had one, and jitter may halve the interval. */
    private static final int MARGIN = 4;
    /** The interval grows at once, and each fast round shrinks it by this fraction. */
    private static final int DECAY_DIVISOR = 8;
    /** Leaves time to repeat a round whose messages were lost. */
    private static final int ATTEMPTS_PER_TIMEOUT = 3;

    private final long maxNanos;
    private long nanos = MIN_NANOS;

    RetryInterval(long timeoutNanos) {
        maxNanos = Math.max(MIN_NANOS, timeoutNanos / ATTEMPTS_PER_TIMEOUT);
    }

    /** Records the duration of a successful round or quorum read. */
    void onDecided(long roundNanos) {
        nanos = Math.clamp(Math.max(MARGIN * roundNanos, nanos - nanos / DECAY_DIVISOR), MIN_NANOS, maxNanos);
    }

    /** Returns a random interval, whose average is at least the minimum doubled this many times. */
    long nextNanos(int doublings, RandomGenerator random) {
        long average = Math.max(nanos, MIN_NANOS << doublings);
        return average / 2 + random.nextLong(average);
    }
}
