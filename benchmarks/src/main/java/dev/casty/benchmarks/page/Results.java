package dev.casty.benchmarks.page;

import dev.casty.benchmarks.fork.Forks;
import dev.casty.benchmarks.fork.Outcome;
import dev.casty.benchmarks.fork.Spread;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.DoubleFunction;

/** Collects the outcomes of the forks for each subject of a benchmark. */
public final class Results<S extends Enum<S>> {
    private final Map<S, Forks> forks;

    public Results(Class<S> subjects) {
        forks = new EnumMap<>(subjects);
    }

    /** Records the outcome of a fork. */
    public void add(S subject, Outcome outcome) {
        forks.computeIfAbsent(subject, each -> new Forks()).add(outcome);
    }

    /** Returns the number of forks that produced no result. */
    public int failures() {
        return forks.values().stream().mapToInt(Forks::failed).sum();
    }

    private Forks of(S subject) {
        return forks.getOrDefault(subject, new Forks());
    }

    private Spread of(S subject, String reading) {
        return of(subject).of(reading);
    }

    /** Formats the median and range of a reading as a table cell. */
    public String cell(S subject, String reading, DoubleFunction<String> figure) {
        var spread = of(subject, reading);
        return spread.isEmpty() ? "hung or failed" : Figures.spread(spread, figure);
    }

    /** Formats the ratio of two subjects' medians as a table cell, which is empty if either is missing. */
    public String ratio(S of, S to, String reading) {
        double ratio = median(of, reading) / median(to, reading);
        return Double.isNaN(ratio) ? "" : Figures.ratio(ratio);
    }

    /** Returns the median of a reading, or NaN if no fork reported it. */
    public double median(S subject, String reading) {
        var spread = of(subject, reading);
        return spread.isEmpty() ? Double.NaN : spread.median();
    }
}
