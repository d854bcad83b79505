package dev.casty.benchmarks.fork;

import java.util.HashMap;
import java.util.Map;

/** Aggregates the outcomes of all forks of one benchmark. */
public final class ForkResults {
    private final Map<String, Spread> spreads = new HashMap<>();
    private int failed;

    /** Records the outcome of a fork. */
    public void add(Outcome outcome) {
        switch (outcome) {
            case Outcome.Measured measured -> measured.readings().forEach(each -> add(each, measured.settled()));
            case Outcome.Failed _ -> failed++;
        }
    }

    private void add(Reading reading, boolean settled) {
        var spread = spreads.computeIfAbsent(reading.name(), name -> new Spread());
        spread.add(reading.value());
        if (!settled) {
            spread.markUnsettled();
        }
    }

    /** Returns the values of a reading, which are empty if no fork reported it. */
    public Spread of(String reading) {
        return spreads.getOrDefault(reading, new Spread());
    }

    /** Returns the number of forks that produced no result. */
    public int failed() {
        return failed;
    }
}
