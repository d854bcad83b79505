package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.subject.Callers;
import dev.casty.benchmarks.subject.Subject;
import java.util.List;

/**
 * One set of conditions under which subjects are compared.
 *
 * @param roundTripMillis the time added to each round trip to the database
 * @param maxWarmUpSeconds the time limit for warming up the load in a JVM that hasn't run it yet
 * @param maxLeadInSeconds how long a turn may wait for late bookkeeping to reach a steady state
 */
public record PaymentCase(
        PaymentLoad load,
        int callers,
        int accounts,
        int roundTripMillis,
        int maxWarmUpSeconds,
        int maxLeadInSeconds,
        List<Subject> subjects) {
    /** Up to this many accounts are in memory before a burst. Casty creates further accounts on their first use. */
    public static final int USUAL_ACCOUNTS = 10_000;

    /** Exceeds the time for which Casty defers the bookkeeping of an unused actor. */
    public static final int FULL_LEAD_IN_SECONDS = 90;

    /** Names only the conditions that differ from the usual ones. */
    String title() {
        return load.title()
                + (callers == Callers.COUNT ? "" : ", " + callers + (callers == 1 ? " caller" : " callers"))
                + (accounts == USUAL_ACCOUNTS || load == PaymentLoad.CONTENDED
                        ? ""
                        : ", %,d accounts".formatted(accounts))
                + (roundTripMillis == 0 ? "" : ", " + roundTripMillis + " ms to the database");
    }
}
