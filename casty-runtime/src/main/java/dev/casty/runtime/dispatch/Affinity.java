package dev.casty.runtime.dispatch;

import java.util.concurrent.TimeUnit;

/**
 * Decides whether other workers should stop stealing a worker's tasks. Actors that message each other run twice as fast
 * on one core as on two, whereas independent actors need all cores. A task doesn't reveal which kind it is, but a thief
 * that steals part of a tightly coupled group runs out of work almost at once. After several such steals in a row,
 * stealing pauses until the {@link Monitor} allows another trial.
 *
 * <p>Used by any thread without locking. This is only a heuristic: a wrong decision costs a few milliseconds of
 * throughput.
 */
final class Affinity {
    /** Roughly the cost of waking a thread. A steal that yields less work than this was wasted. */
    private static final long WORTH_NANOS = TimeUnit.MICROSECONDS.toNanos(50);
    /** Measured wasted steals: 1 in 50 for pairs of actors, 1 in 5 for all-to-all, nearly all for all-to-one. */
    private static final int VAIN_TAKINGS = 10;
    /** The number of wasted steals that ends a new trial. */
    private static final int TRIALS = 2;

    private volatile boolean strong;
    private int vain;

    /** Whether stealing is paused. */
    boolean isStrong() {
        return strong;
    }

    /** Allows other workers to try stealing again. */
    void doubt() {
        if (strong) {
            vain = VAIN_TAKINGS - TRIALS;
            strong = false;
        }
    }

    /** The victim and the time of a steal. */
    record Loot(Affinity from, long since) {
        /** Called when the thief has run out of work again. */
        void usedUp() {
            if (System.nanoTime() - since >= WORTH_NANOS) {
                from.vain = 0;
            } else if (++from.vain >= VAIN_TAKINGS) {
                from.strong = true;
            }
        }
    }
}
