package dev.casty.benchmarks.services;

import dev.casty.benchmarks.fork.ParentJvm;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.fork.Timing;
import dev.casty.benchmarks.fork.WarmUp;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;

/**
 * Measures a subject and its baseline in alternating rounds, so that a change in the machine's load affects both. The
 * reported ratios are those of adjacent rounds.
 *
 * @param meter a growing quantity, such as the time in nanoseconds
 */
record AlternatingRounds(Timing timing, LongSupplier meter) {
    static final String SUBJECT = "subject";
    static final String BASELINE = "baseline";
    static final String RATIO = "ratio";

    /** Prints the cost per operation. Each call of the arguments performs some operations, and returns their number. */
    void compare(Callable<Integer> subject, Callable<Integer> baseline) throws Exception {
        var warmUp = new WarmUp(timing.warmUp());
        do {
            round(subject);
            round(baseline);
        } while (!warmUp.isOver());
        ParentJvm.report(warmUp);
        for (int i = 0; i < timing.iterations(); i++) {
            double cost = round(subject);
            double baselineCost = round(baseline);
            new Reading(RATIO, cost / baselineCost).print();
            new Reading(SUBJECT, cost).print();
            new Reading(BASELINE, baselineCost).print();
        }
    }

    private double round(Callable<Integer> batch) throws Exception {
        long startNanos = System.nanoTime();
        long before = meter.getAsLong();
        long operations = 0;
        do {
            operations += batch.call();
        } while (System.nanoTime() - startNanos < timing.iteration().toNanos());
        return (double) (meter.getAsLong() - before) / operations;
    }

    static void verify(String what, long actual, long expected) {
        if (actual != expected) {
            throw new IllegalStateException(what + " must be " + expected + ", but was " + actual);
        }
    }
}
