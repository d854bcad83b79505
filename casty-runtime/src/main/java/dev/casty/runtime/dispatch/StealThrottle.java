package dev.casty.runtime.dispatch;

import java.util.concurrent.TimeUnit;

/**
 * Decides whether other workers should stop stealing a worker's tasks. Actors that message each other run twice as fast
 * on one core as on two, whereas independent actors need all cores. A task doesn't reveal which kind it is, but a thief
 * that steals part of a tightly coupled group runs out of work almost at once. After several such steals in a row,
 * stealing pauses until the {@link WorkerMonitor} allows another trial.
 *
 * <p>Used by any thread without locking. This is only a heuristic: a wrong decision costs a few milliseconds of
 * throughput.
 */
final class StealThrottle {
    /** Roughly the cost of waking a thread. A steal that yields less work than this was wasted. */
    private static final long MIN_USEFUL_NANOS = TimeUnit.MICROSECONDS.toNanos(50);
    /** Measured wasted steals: 1 in 50 for pairs of actors, 1 in 5 for all-to-all, nearly all for all-to-one. */
    private static final int MAX_WASTED_STEALS = 10;
    /** The number of wasted steals that ends a new trial. */
    private static final int TRIALS = 2;

    private volatile boolean paused;
    private int wastedSteals;

    /** Whether stealing is paused. */
    boolean isPaused() {
        return paused;
    }

    /** Allows other workers to try stealing again. */
    void allowTrial() {
        if (paused) {
            wastedSteals = MAX_WASTED_STEALS - TRIALS;
            paused = false;
        }
    }

    /** The victim and the time of a steal. */
    record Steal(StealThrottle victim, long since) {
        /** Called when the thief has run out of work again. */
        void finished() {
            if (System.nanoTime() - since >= MIN_USEFUL_NANOS) {
                victim.wastedSteals = 0;
            } else if (++victim.wastedSteals >= MAX_WASTED_STEALS) {
                victim.paused = true;
            }
        }
    }
}
