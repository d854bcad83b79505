package dev.casty.benchmarks.subject;

import java.util.List;
import java.util.Locale;

/** The implementations of a service. See docs/decisions/benchmark-method.md for their configuration. */
public enum Subject {
    TRANSACTION("Hand-written transaction", 1),
    /** The baseline for clusters over HTTP, where each process costs its own web server and compiler. */
    TRANSACTION_INSTANCES("Hand-written transaction, three instances", 3),
    /** The baseline that needs only one round trip to the database. */
    UPSERT("Single upsert", 1),
    CASTY("Casty, one process", 1),
    CASTY_CLUSTER("Casty, three nodes", 3),
    PEKKO("Pekko, three nodes, tuned, event-sourced", 3),
    PEKKO_STATE("Pekko, three nodes, tuned, durable state", 3),
    CASTY_REPLICAS("Casty, three replicas on files", 3);

    private final String title;
    private final int nodes;

    Subject(String title, int nodes) {
        this.title = title;
        this.nodes = nodes;
    }

    /** Returns the name used on the command line, such as {@code "casty-cluster"}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the label used in result tables. */
    public String title() {
        return title;
    }

    public int nodes() {
        return nodes;
    }

    public boolean hasActors() {
        return this != TRANSACTION && this != TRANSACTION_INSTANCES && this != UPSERT;
    }

    public boolean usesDatabase() {
        return this != CASTY_REPLICAS;
    }

    /** Returns the hand-written service with as many processes as this subject has over HTTP. */
    public Subject httpBaseline() {
        return hasActors() && nodes > 1 ? TRANSACTION_INSTANCES : TRANSACTION;
    }

    /** Reverses the subjects in every other run, which changes the subject that inherits another's leftover work. */
    public static List<Subject> order(List<Subject> subjects, int run) {
        return run % 2 == 0 ? subjects : subjects.reversed();
    }
}
