package dev.casty.benchmarks.fork;

import java.util.ArrayList;
import java.util.List;

/** The values of one measurement from several forks or runs, with their median and range. */
public final class Spread {
    private final List<Double> figures = new ArrayList<>();

    public void add(double figure) {
        figures.add(figure);
        figures.sort(null);
    }

    /** Returns whether there are no values, in which case median, minimum and maximum are undefined. */
    public boolean isEmpty() {
        return figures.isEmpty();
    }

    public double median() {
        int middle = figures.size() / 2;
        return figures.size() % 2 == 1 ? figures.get(middle) : (figures.get(middle - 1) + figures.get(middle)) / 2;
    }

    public double least() {
        return figures.getFirst();
    }

    public double most() {
        return figures.getLast();
    }
}
