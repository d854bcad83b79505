package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.fork.WarmUp;
import dev.casty.benchmarks.page.NumberFormats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The throughput and the JIT compiler's activity in each second of a warm-up. */
final class WarmUpCurve {
    static final List<String> HEADINGS = List.of(
            "Warm-up", "Load", "Startup, s", "Compiler idle, s", "Warm rate", "80% of it, s", "Rate in steps of 10 s");

    private static final int WINDOW_SECONDS = 5;

    private static final int STEP_SECONDS = 10;
    private static final int SMOOTHING_SECONDS = 3;

    private final List<Double> rates = new ArrayList<>();
    private final List<Double> compilerShares = new ArrayList<>();

    void add(double rate, double compilerShare) {
        rates.add(rate);
        compilerShares.add(compilerShare);
    }

    int seconds() {
        return rates.size();
    }

    boolean isCompilerIdle() {
        return seconds() >= WINDOW_SECONDS
                && mean(compilerShares, seconds() - WINDOW_SECONDS, seconds()) < WarmUp.MAX_COMPILER_SHARE;
    }

    double warmRate() {
        return mean(rates, seconds() - WINDOW_SECONDS, seconds());
    }

    /** Returns the first second in which a trailing average reaches 80% of the warm rate. */
    int secondsTo80Percent() {
        return IntStream.rangeClosed(1, seconds())
                .filter(end -> mean(rates, end - SMOOTHING_SECONDS, end) >= 0.8 * warmRate())
                .findFirst()
                .orElse(seconds());
    }

    List<String> cells(Variant variant, PaymentLoad load, Duration startup) {
        return List.of(
                variant.title(),
                load.title(),
                NumberFormats.digits(startup.toMillis() / 1e3),
                isCompilerIdle() ? Integer.toString(seconds()) : "not within " + seconds() + " †",
                NumberFormats.rate(warmRate()),
                Integer.toString(secondsTo80Percent()),
                IntStream.iterate(0, start -> start < seconds(), start -> start + STEP_SECONDS)
                        .mapToObj(start -> NumberFormats.whole(mean(rates, start, start + STEP_SECONDS)))
                        .collect(Collectors.joining(" ")));
    }

    private static double mean(List<Double> values, int from, int to) {
        return values.subList(Math.max(0, from), Math.min(to, values.size())).stream()
                .collect(Collectors.averagingDouble(Double::doubleValue));
    }
}
