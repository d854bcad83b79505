package dev.casty.benchmarks.flat;

import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.fork.ThroughputMeter;
import dev.casty.benchmarks.fork.Timing;
import java.nio.file.Path;

/** The main class of a {@link FlatForks} fork, which measures one {@link FlatCost}. */
final class FlatMeasurement {
    /** The name of the only {@link Reading}. */
    static final String RATE = "rate";

    private FlatMeasurement() {}

    public static void main(String[] args) {
        try {
            var cost = FlatCost.valueOf(args[0]);
            var rates = new ThroughputMeter(cost, cost.open(Path.of(args[1]))).measure(Timing.parseTrailing(args));
            rates.forEach(rate -> new Reading(RATE, rate).print());
        } catch (Throwable e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }
}
