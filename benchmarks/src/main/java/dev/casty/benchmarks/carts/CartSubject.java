package dev.casty.benchmarks.carts;

import java.util.List;
import java.util.Locale;

/** The implementations of the cart service. See docs/decisions/benchmark-method.md for their configuration. */
public enum CartSubject {
    TRANSACTION("Hand-written transaction", 1),
    /** The baseline for clusters over HTTP, where each process costs its own web server and compiler. */
    TRANSACTION_INSTANCES("Hand-written transaction, three instances", 3),
    UPSERT("Single upsert", 1),
    CASTY("Casty, one process", 1),
    CASTY_CLUSTER("Casty, three nodes", 3),
    PEKKO("Pekko, three nodes", 3),
    CASTY_REPLICAS("Casty, three replicas on files", 3);

    private final String title;
    private final int nodes;

    CartSubject(String title, int nodes) {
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

    boolean hasActors() {
        return this != TRANSACTION && this != TRANSACTION_INSTANCES && this != UPSERT;
    }

    boolean usesDatabase() {
        return this != CASTY_REPLICAS;
    }

    /** Returns the hand-written service with as many processes as this subject has over HTTP. */
    public CartSubject httpBaseline() {
        return hasActors() && nodes > 1 ? TRANSACTION_INSTANCES : TRANSACTION;
    }

    List<Lookup> lookups() {
        return this == CASTY || this == CASTY_CLUSTER ? List.of(Lookup.values()) : List.of(Lookup.BY_KEY);
    }
}
