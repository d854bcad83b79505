package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.fork.Plan;
import dev.casty.benchmarks.fork.Timing;
import java.util.ArrayList;
import java.util.List;

/**
 * The size of the durability benchmarks in one fork.
 *
 * @param changes the number of changes in the disk usage benchmark
 * @param megabytes the approximate size of the journal in the recovery benchmark
 * @param timing the timing of all other benchmarks
 */
record DurableSizes(int changes, int megabytes, Timing timing) {
    static DurableSizes of(Plan plan) {
        return new DurableSizes(plan.changes(), plan.recoveredMegabytes(), plan.durable());
    }

    /** Returns the command-line arguments that pass these settings to a fork. */
    List<String> toArguments() {
        var arguments = new ArrayList<>(List.of(Integer.toString(changes), Integer.toString(megabytes)));
        arguments.addAll(timing.toArguments());
        return arguments;
    }

    /** Parses the last arguments of a fork's command line. */
    static DurableSizes parseTrailing(String... arguments) {
        int timing = arguments.length - Timing.ARGUMENTS;
        return new DurableSizes(
                Integer.parseInt(arguments[timing - 2]),
                Integer.parseInt(arguments[timing - 1]),
                Timing.parseTrailing(arguments));
    }
}
