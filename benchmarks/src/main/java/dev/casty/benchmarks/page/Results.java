package dev.casty.benchmarks.page;

import dev.casty.benchmarks.fork.Alternation;
import dev.casty.benchmarks.fork.ForkResults;
import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.Outcome;
import dev.casty.benchmarks.fork.Spread;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.DoubleFunction;

/** Collects the outcomes of the forks for each subject of a benchmark. */
public final class Results<S extends Enum<S>> {
    private final Map<S, ForkResults> forks;

    public Results(Class<S> subjects) {
        forks = new EnumMap<>(subjects);
    }

    /** Records the outcome of a fork. */
    public void add(S subject, Outcome outcome) {
        forks.computeIfAbsent(subject, _ -> new ForkResults()).add(outcome);
    }

    /** Runs the forks in an {@link Alternation}, and prints and records their outcomes. */
    public void alternate(Map<S, ForkedJvm> jvms) throws InterruptedException {
        Alternation.run(jvms).forEach((subject, outcome) -> {
            System.out.println(Objects.requireNonNull(jvms.get(subject)).name() + ": " + outcome);
            add(subject, outcome);
        });
    }

    /** Returns the number of forks that produced no result. */
    public int failures() {
        return forks.values().stream().mapToInt(ForkResults::failed).sum();
    }

    private ForkResults of(S subject) {
        return forks.getOrDefault(subject, new ForkResults());
    }

    /** Returns the values of a reading, which are empty if no fork reported it. */
    public Spread of(S subject, String reading) {
        return of(subject).of(reading);
    }

    /** Formats the median and range of a reading as a table cell. */
    public String cell(S subject, String reading, DoubleFunction<String> format) {
        return NumberFormats.spread(of(subject, reading), format);
    }

    /** Like {@link #cell}, but also shows the ratio to a baseline. */
    public String compared(S subject, S baseline, String reading, DoubleFunction<String> format) {
        return NumberFormats.compared(of(subject, reading), of(baseline, reading), format);
    }

    /** Formats the ratio of two subjects' medians as a table cell, which is empty if either is missing. */
    public String ratio(S of, S to, String reading) {
        double ratio = median(of, reading) / median(to, reading);
        return Double.isNaN(ratio) ? "" : NumberFormats.ratio(ratio);
    }

    /** Returns the median of a reading, or NaN if no fork reported it. */
    public double median(S subject, String reading) {
        var spread = of(subject, reading);
        return spread.isEmpty() ? Double.NaN : spread.median();
    }
}
