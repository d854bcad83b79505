package dev.casty.cluster.lease;

import java.util.function.LongConsumer;

/**
 * A durable counter that increases as a node's journal is written. The node publishes it with its lease, so that a
 * journal restored from a backup can be detected. Runs on the loop.
 */
public interface StoreGeneration {
    /** The generation of a node that has no journal of its own. */
    StoreGeneration NONE = callback -> callback.accept(0);

    /**
     * Passes a durable generation to the callback, possibly asynchronously. It is greater than the previous one if
     * anything was written in between.
     */
    void advance(LongConsumer callback);
}
