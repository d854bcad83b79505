package dev.casty.benchmarks.fork;

import java.util.List;

/** The result of running a fork. */
public sealed interface Outcome {
    /** The fork reported at least one reading. */
    record Measured(List<Reading> readings) implements Outcome {
        /** Returns the value of the first reading, for forks that report only one. */
        public double value() {
            return readings.getFirst().value();
        }
    }

    /** The fork failed, hung or reported nothing. */
    record Failed(String reason) implements Outcome {}
}
