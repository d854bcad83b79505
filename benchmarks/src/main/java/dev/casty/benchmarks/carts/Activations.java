package dev.casty.benchmarks.carts;

import java.util.concurrent.atomic.LongAdder;

/** Counts the cart instances created in this JVM, to verify that each call of {@link CartLoad#COLD} activates one. */
final class Activations {
    private static final LongAdder COUNT = new LongAdder();

    private Activations() {}

    static void increment() {
        COUNT.increment();
    }

    static long count() {
        return COUNT.sum();
    }
}
