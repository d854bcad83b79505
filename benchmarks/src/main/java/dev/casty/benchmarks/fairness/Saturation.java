package dev.casty.benchmarks.fairness;

/** A running {@link Load}, which continues until the JVM exits. */
interface Saturation {
    /** Returns the number of messages that the load's actors have handled. Thread-safe. */
    long handled();

    /** Returns whether the load currently has work. Samples taken while it has none are dropped. */
    boolean hasWork();
}
