package dev.casty.benchmarks.fork;

import dev.casty.benchmarks.workload.Scenario;
import dev.casty.benchmarks.workload.Work;
import java.util.Arrays;

/**
 * Measures the throughput of a scenario. The warm-up also calibrates how many operations fill one iteration, and
 * several iterations of that size are then timed. The result of every run is verified.
 */
public final class ThroughputMeter {
    private static final double NANOS = 1e9;
    /** The maximum factor by which the size grows from one calibration run to the next. */
    private static final int MAX_GROWTH = 8;
    /** If even the minimum size is too slow, measuring stops after this multiple of the planned time. */
    private static final long MAX_OVERRUN = 8L;

    private final Work work;
    private final Scenario scenario;

    public ThroughputMeter(Work work, Scenario scenario) {
        this.work = work;
        this.scenario = scenario;
    }

    /** Returns the median number of operations per second over the iterations. */
    public double measure(Timing timing) throws Exception {
        long iterationNanos = timing.iteration().toNanos();
        long size = work.step();
        long startNanos = System.nanoTime();
        do {
            double nanos = time(size);
            size = next(size, nanos, iterationNanos);
        } while (System.nanoTime() - startNanos < timing.warmUp().toNanos());
        var rates = new double[timing.iterations()];
        int measured = 0;
        startNanos = System.nanoTime();
        do {
            rates[measured++] = size * NANOS / time(size);
        } while (measured < rates.length
                && System.nanoTime() - startNanos < MAX_OVERRUN * rates.length * iterationNanos);
        return median(Arrays.copyOf(rates, measured));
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
            throw new IllegalStateException("%s of size %,d came to %,d instead of %,d"
                    .formatted(work.id(), size, counted, work.expected(size)));
        }
    }

    private static double median(double[] values) {
        Arrays.sort(values);
        return values[values.length / 2];
    }
}
