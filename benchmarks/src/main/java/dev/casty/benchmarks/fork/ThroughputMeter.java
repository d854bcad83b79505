package dev.casty.benchmarks.fork;

import dev.casty.benchmarks.workload.Scenario;
import dev.casty.benchmarks.workload.Work;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the throughput of a scenario. The warm-up also calibrates how many operations fill one iteration, and
 * several iterations of that size are then timed. The result of every run is verified.
 */
public final class ThroughputMeter {
    private static final double NANOS = 1e9;
    /** The maximum factor by which the size grows from one calibration run to the next. */
    private static final int MAX_GROWTH = 8;

    private final Work work;
    private final Scenario scenario;

    public ThroughputMeter(Work work, Scenario scenario) {
        this.work = work;
        this.scenario = scenario;
    }

    /** Returns the operations per second of each iteration. Other forks may run between the iterations. */
    public List<Double> measure(Timing timing) throws Exception {
        long size = work.step();
        var warmUp = new WarmUp(timing.warmUp());
        do {
            size = next(size, time(size), timing.iteration().toNanos());
        } while (!warmUp.isOver());
        ParentJvm.report(warmUp);
        var rates = new ArrayList<Double>();
        while (rates.size() < timing.iterations()) {
            ParentJvm.awaitTurn();
            rates.add(size * NANOS / time(size));
        }
        return rates;
    }

    private long next(long size, double nanos, long iterationNanos) {
        double wanted = Math.min(size * iterationNanos / nanos, (double) size * MAX_GROWTH);
        long steps = Math.round(wanted / work.step());
        return Math.clamp(steps * work.step(), work.step(), work.maxSize());
    }

    private double time(long size) throws Exception {
        long startNanos = System.nanoTime();
        run(size);
        return System.nanoTime() - startNanos;
    }

    /** Runs the scenario once and verifies its result. */
    public void run(long size) throws Exception {
        long counted = scenario.run(size);
        if (counted != work.expected(size)) {
            throw new IllegalStateException("%s of size %,d returned %,d instead of %,d"
                    .formatted(work.id(), size, counted, work.expected(size)));
        }
    }
}
