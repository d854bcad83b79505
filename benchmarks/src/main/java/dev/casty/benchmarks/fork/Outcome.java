package dev.casty.benchmarks.fork;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The result of running a fork, or one of its commands. */
public sealed interface Outcome {
    /**
     * The fork's readings. A name occurs once for each iteration.
     *
     * @param settled false if the fork's {@link WarmUp} ended at its time limit
     */
    record Measured(List<Reading> readings, boolean settled) implements Outcome {
        /** Returns the median of the first measurement, for forks that report only one. */
        public double value() {
            return value(readings.getFirst().name());
        }

        /** Returns the median of the readings with this name, of which there must be at least one. */
        public double value(String name) {
            var spread = new Spread();
            readings.stream().filter(each -> each.name().equals(name)).forEach(each -> spread.add(each.value()));
            return spread.median();
        }

        @Override
        public String toString() {
            return readings.stream()
                    .map(Reading::name)
                    .distinct()
                    .map(name -> String.format(Locale.ROOT, "%s %,.2f", name, value(name)))
                    .collect(Collectors.joining("; ", "", settled ? "" : " (JIT not settled)"));
        }
    }

    /** The fork failed, hung or reported nothing. */
    record Failed(String reason) implements Outcome {
        @Override
        public String toString() {
            return reason;
        }
    }
}
