package dev.casty.cluster.replicated.quorum;

/** Receives the outcome of a local write, on the loop. */
@FunctionalInterface
interface WriteCallback {
    /** Reports whether the write is durable. False means that it failed or that its outcome is unknown. */
    void done(boolean durable);
}
