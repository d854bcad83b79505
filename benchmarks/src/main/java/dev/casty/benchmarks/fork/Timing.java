package dev.casty.benchmarks.fork;

import java.time.Duration;
import java.util.List;

/**
 * The warm-up and measurement times of a fork.
 *
 * @param warmUp the time limit of the {@link WarmUp}
 * @param iterations the number of measured iterations
 * @param iteration the target duration of an iteration; if it is too short, a single garbage collection dominates
 */
public record Timing(Duration warmUp, int iterations, Duration iteration) {
    /** The number of arguments that {@link #toArguments} returns. */
    public static final int ARGUMENTS = 3;

    /** Returns the command-line arguments that pass these settings to a fork. */
    public List<String> toArguments() {
        return List.of(warmUp.toString(), Integer.toString(iterations), iteration.toString());
    }

    /** Parses the last arguments of a fork's command line. */
    public static Timing parseTrailing(String... arguments) {
        int first = arguments.length - ARGUMENTS;
        return new Timing(
                Duration.parse(arguments[first]),
                Integer.parseInt(arguments[first + 1]),
                Duration.parse(arguments[first + 2]));
    }

    /** Returns a copy whose warm-up is {@code times} as long. */
    public Timing withWarmUpFactor(int times) {
        return new Timing(warmUp.multipliedBy(times), iterations, iteration);
    }
}
