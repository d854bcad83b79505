package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.fork.Timing;
import dev.casty.benchmarks.micro.CodecRoundTrip;
import java.util.List;
import java.util.Locale;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Runs {@link CodecRoundTrip} and reports the nanoseconds to write and to read a record of three fields. JMH forks a
 * JVM for each direction and prevents the measured code from being optimized away.
 */
final class CodecRounds {
    /** The names of the readings. */
    static final String WRITE = "write";

    static final String READ = "read";

    /** Each warm-up iteration re-enters the loop, which prompts the JIT compiler to optimize it further. */
    private static final int WARM_UPS = 10;

    private CodecRounds() {}

    /** Measures one of the three codecs, selected by the suffix of its benchmark methods. */
    static List<Reading> measure(String codec, Timing timing) throws RunnerException {
        return List.of(measure(WRITE, codec, timing), measure(READ, codec, timing));
    }

    private static Reading measure(String direction, String codec, Timing timing) throws RunnerException {
        var options = new OptionsBuilder()
                .include(CodecRoundTrip.class.getName().replace(".", "\\.") + "\\." + direction + codec + "$")
                .forks(1)
                .warmupIterations(WARM_UPS)
                .warmupTime(time(timing.warmUp().toMillis() / WARM_UPS))
                .measurementIterations(timing.iterations())
                .measurementTime(time(timing.iteration().toMillis()))
                .verbosity(VerboseMode.SILENT)
                .shouldFailOnError(true)
                .build();
        var result = new Runner(options).runSingle().getPrimaryResult();
        if (!result.getScoreUnit().toLowerCase(Locale.ROOT).equals("ns/op")) {
            throw new IllegalStateException(result.getScoreUnit());
        }
        return new Reading(direction, result.getScore());
    }

    private static TimeValue time(long millis) {
        return TimeValue.milliseconds(millis);
    }
}
