package dev.casty.benchmarks.payments;

import java.util.concurrent.atomic.LongAdder;

/** Counts the delivered credits that the actors in this JVM have handled. */
final class Credits {
    private static final LongAdder HANDLED = new LongAdder();

    private Credits() {}

    static void increment() {
        HANDLED.increment();
    }

    static long count() {
        return HANDLED.sum();
    }
}
