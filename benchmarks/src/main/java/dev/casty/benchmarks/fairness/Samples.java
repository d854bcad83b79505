package dev.casty.benchmarks.fairness;

import dev.casty.benchmarks.fork.Reading;
import java.util.ArrayList;
import java.util.List;

/** Collects samples of one kind and reports their percentiles. */
final class Samples {
    /** The percentiles that {@link #print} reports. */
    enum Statistic {
        P50(0.5),
        P99(0.99),
        MAX(1);

        private final double quantile;

        Statistic(double quantile) {
            this.quantile = quantile;
        }

        /** Returns the name of this percentile's reading for the given kind of sample. */
        String of(String kind) {
            return kind + "." + name();
        }
    }

    private final List<Long> values = new ArrayList<>();

    void add(long value) {
        values.add(value);
    }

    boolean isEmpty() {
        return values.isEmpty();
    }

    int size() {
        return values.size();
    }

    /** Reports all percentiles to the parent JVM. */
    void print(String kind) {
        values.sort(null);
        for (var statistic : Statistic.values()) {
            // The nearest-rank percentile.
            int index = (int) Math.ceil(statistic.quantile * values.size()) - 1;
            new Reading(statistic.of(kind), values.get(index)).print();
        }
    }
}
