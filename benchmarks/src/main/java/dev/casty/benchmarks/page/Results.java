package dev.casty.benchmarks.page;

import dev.casty.benchmarks.fork.ForkResults;
import dev.casty.benchmarks.fork.Outcome;
import dev.casty.benchmarks.fork.Spread;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.DoubleFunction;

/** Collects the outcomes of the forks for each subject of a benchmark. */
public final class Results<S extends Enum<S>> {
    private final Map<S, ForkResults> forks;

    public Results(Class<S> subjects) {
        forks = new EnumMap<>(subjects);
    }

    /** Records the outcome of a fork. */
    public void add(S subject, Outcome outcome) {
        forks.computeIfAbsent(subject, each -> new ForkResults()).add(outcome);
    }

    /** Returns the number of forks that produced no result. */
    public int failures() {
        return forks.values().stream().mapToInt(ForkResults::failed).sum();
    }

    private ForkResults of(S subject) {
        return forks.getOrDefault(subject, new ForkResults());
    }

    private Spread of(S subject, String reading) {
        return of(subject).of(reading);
    }

    /** Formats the median and range of a reading as a table cell. */
    public String cell(S subject, String reading, DoubleFunction<String> format) {
        var spread = of(subject, reading);
        return spread.isEmpty() ? "hung or failed" : NumberFormats.spread(spread, format);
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
