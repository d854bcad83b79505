package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.fork.Reading;

/** The measurements of a burst, in the order of their columns. Costs and counts are per payment. */
enum Metric {
    RATE("Payments per second"),
    MEDIAN("Median, ms"),
    P99("p99, ms"),
    JVM_CPU("JVM CPU, µs"),
    DATABASE_CPU("Database CPU, µs"),
    HEAP("Heap, MB"),
    PER_COMMIT("Payments per commit"),
    LOOKUPS("Lookups"),
    STATES("State writes"),
    ROWS("Rows"),
    WAL("WAL, kB"),
    EXPIRED_IDS("Expired ids"),
    COMPILER("JIT compiler, cores"),
    OTHER_JVMS("Idle JVMs, cores");

    private final String title;

    Metric(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** Reports a value to the harness, unless its divisor was zero. */
    void print(double value) {
        if (Double.isFinite(value)) {
            new Reading(name(), value).print();
        }
    }
}
