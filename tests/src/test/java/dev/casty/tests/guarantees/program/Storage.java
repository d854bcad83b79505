package dev.casty.tests.guarantees.program;

/** Where durable actors keep their state. */
public enum Storage {
    /** One process with a journal of its own. The simulation keeps that journal in memory. */
    FILE,
    /** A cluster of three nodes with three replicas of each actor and quorum writes. */
    REPLICAS,
    /** A cluster of three nodes that share one journal, as in a database. */
    SHARED
}
