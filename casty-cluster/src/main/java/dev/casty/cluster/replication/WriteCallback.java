package dev.casty.cluster.replication;

/** Receives the outcome of a local write, on the loop. */
@FunctionalInterface
interface WriteCallback {
    /**
     * Reports the outcome.
     *
     * @param safe true if the write is durable; false if it failed or its outcome is unknown
     */
    void done(boolean safe);
}
