package dev.casty.tests.guarantees.program;

/** Where durable actors keep their state, and on how many nodes they run. */
public enum Storage {
    /** One process with a journal in memory, which also has views and an event log. */
    MEMORY,
    /** One process with a real file journal. */
    FILE,
    /** One process with a simulated database, which keeps the ids of requests in a table. */
    DATABASE,
    /** A cluster of three nodes with three replicas of each actor and quorum writes. */
    REPLICAS,
    /** A cluster of three nodes that share a database. */
    SHARED,
    /** Two instances that take turns at a real PostgreSQL, as during a deployment. It can't be simulated. */
    HANDOVER;

    public boolean isCluster() {
        return this == REPLICAS || this == SHARED;
    }

    public boolean isOneProcess() {
        return !isCluster() && this != HANDOVER;
    }

    public boolean hasTransactions() {
        return this != REPLICAS;
    }

    /** Whether the storage has views, an event log and projections. */
    public boolean hasReadModels() {
        return this != REPLICAS && this != FILE;
    }
}
