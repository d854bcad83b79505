package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.fork.ThroughputMeter;
import dev.casty.benchmarks.fork.Timing;
import dev.casty.benchmarks.workload.Scenario;
import java.util.List;
import java.util.stream.Stream;

/** A scenario of durable writes. Afterwards, the reopened store must contain every acknowledged write. */
abstract class WriteScenario implements Scenario {
    /** The name of the reading for changes per second. */
    static final String RATE = "rate";
    /** The name of the reading for microseconds per change. */
    static final String MICROS = "micros";

    private static final double MICROS_PER_SECOND = 1e6;

    private long acknowledged;

    /** Performs {@code size} changes and waits until they are durable. */
    abstract void performWrites(long size) throws Exception;

    /** Reopens the store and counts the changes in it. The scenario must have been closed. */
    abstract long countRecovered() throws Exception;

    @Override
    public final long run(long size) throws Exception {
        performWrites(size);
        acknowledged += size;
        return size;
    }

    /** Measures throughput in multiples of {@code step}, then closes the scenario and checks for lost writes. */
    static List<Reading> measure(WriteScenario changes, int step, Timing timing) throws Exception {
        var rates = new ThroughputMeter(new BatchedWork(step), changes).measure(timing);
        changes.close();
        long recovered = changes.countRecovered();
        if (recovered != changes.acknowledged) {
            throw new IllegalStateException(
                    "%,d changes were acknowledged, but %,d are stored".formatted(changes.acknowledged, recovered));
        }
        return rates.stream()
                .flatMap(rate -> Stream.of(new Reading(RATE, rate), new Reading(MICROS, MICROS_PER_SECOND / rate)))
                .toList();
    }
}
