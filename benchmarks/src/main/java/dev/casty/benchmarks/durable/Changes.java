package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.fork.Rate;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.fork.Timing;
import dev.casty.benchmarks.workload.Scenario;
import java.util.List;

/** A scenario of durable writes. Afterwards, the reopened store must contain every acknowledged write. */
abstract class Changes implements Scenario {
    /** The name of the reading for changes per second. */
    static final String RATE = "rate";
    /** The name of the reading for microseconds per change. */
    static final String MICROS = "micros";

    private static final double MICROS_A_SECOND = 1e6;

    private long made;

    /** Performs {@code size} changes and waits until they are durable. */
    abstract void make(long size) throws Exception;

    /** Reopens the store and counts the changes in it. The scenario must have been closed. */
    abstract long kept() throws Exception;

    @Override
    public final long run(long size) throws Exception {
        make(size);
        made += size;
        return size;
    }

    /** Measures throughput in multiples of {@code step}, then closes the scenario and checks for lost writes. */
    static List<Reading> measure(Changes changes, int step, Timing timing) throws Exception {
        double rate = new Rate(new Groups(step), changes).measure(timing);
        changes.close();
        long kept = changes.kept();
        if (kept != changes.made) {
            throw new IllegalStateException(
                    "%,d changes were acknowledged, and %,d are there".formatted(changes.made, kept));
        }
        return List.of(new Reading(RATE, rate), new Reading(MICROS, MICROS_A_SECOND / rate));
    }
}
