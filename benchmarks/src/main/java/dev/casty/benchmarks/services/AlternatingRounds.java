package dev.casty.benchmarks.services;

import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.fork.Spread;
import dev.casty.benchmarks.fork.Timing;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;

/**
 * Measures a subject and its baseline in alternating rounds, so that a change in the machine's load affects both. The
 * reported ratio is the median of the ratios of adjacent rounds.
 *
 * @param meter a growing quantity, such as the time in nanoseconds
 */
record AlternatingRounds(Timing timing, LongSupplier meter) {
    static final String SUBJECT = "subject";
    static final String BASELINE = "baseline";
    static final String RATIO = "ratio";

    /** Prints the cost per operation. Each call of the arguments performs some operations, and returns their number. */
    void compare(Callable<Integer> subject, Callable<Integer> baseline) throws Exception {
        long startNanos = System.nanoTime();
        do {
            round(subject);
            round(baseline);
        } while (System.nanoTime() - startNanos < timing.warmUp().toNanos());
        var subjects = new Spread();
        var baselines = new Spread();
        var ratios = new Spread();
        for (int i = 0; i < timing.iterations(); i++) {
            double cost = round(subject);
            double baselineCost = round(baseline);
            subjects.add(cost);
            baselines.add(baselineCost);
            ratios.add(cost / baselineCost);
        }
        new Reading(RATIO, ratios.median()).print();
        new Reading(SUBJECT, subjects.median()).print();
        new Reading(BASELINE, baselines.median()).print();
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
