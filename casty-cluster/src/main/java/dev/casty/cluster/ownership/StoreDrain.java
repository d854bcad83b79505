package dev.casty.cluster.ownership;

/** Moves states off a leaving node's own store, until no other node needs that store. Runs on the loop. */
public interface StoreDrain {
    /** The drain of a node that stores nothing. */
    StoreDrain NONE = new StoreDrain() {};

    default void start() {}

    /** Continues to drain, and returns whether the store is no longer needed. */
    default boolean check() {
        return true;
    }

    /** Returns the number of shards that may still need the store. */
    default int size() {
        return 0;
    }

    /** Called when the node has left, so that it must not accept further states. */
    default void finish() {}
}
