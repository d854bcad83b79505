package dev.casty.cluster.transport.netty;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/** Exponential backoff between connection attempts, with up to 50% jitter so that nodes don't reconnect in waves. */
final class ReconnectBackoff {
    private static final int MAX_DOUBLINGS = 30;

    private final long minNanos;
    private final long maxNanos;
    private int attempts;

    ReconnectBackoff(Duration min, Duration max) {
        minNanos = min.toNanos();
        maxNanos = max.toNanos();
    }

    long nextNanos() {
        double doubled = Math.scalb((double) minNanos, attempts);
        attempts = Math.min(attempts + 1, MAX_DOUBLINGS);
        long ceiling = (long) Math.min((double) maxNanos, doubled);
        return ThreadLocalRandom.current().nextLong(ceiling / 2, ceiling + 1);
    }

    void reset() {
        attempts = 0;
    }
}
