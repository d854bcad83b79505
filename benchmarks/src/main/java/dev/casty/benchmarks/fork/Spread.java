package dev.casty.benchmarks.fork;

import java.util.ArrayList;
import java.util.List;

/** The values of one measurement from several forks or runs, with their median and range. */
public final class Spread {
    private final List<Double> values = new ArrayList<>();
    private boolean settled = true;

    public void add(double value) {
        values.add(value);
        values.sort(null);
    }

    void markUnsettled() {
        settled = false;
    }

    /** Returns false if a value comes from a JVM whose {@link WarmUp} ended at its time limit. */
    public boolean isSettled() {
        return settled;
    }

    /** Returns whether there are no values, in which case median, minimum and maximum are undefined. */
    public boolean isEmpty() {
        return values.isEmpty();
    }

    public double median() {
        int middle = values.size() / 2;
        return values.size() % 2 == 1 ? values.get(middle) : (values.get(middle - 1) + values.get(middle)) / 2;
    }

    public double min() {
        return values.getFirst();
    }

    public double max() {
        return values.getLast();
    }
}
