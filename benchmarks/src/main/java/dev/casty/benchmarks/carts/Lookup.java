package dev.casty.benchmarks.carts;

/** How a call finds its cart. Only Casty has more than one way. */
public enum Lookup {
    /** A keyed actor, a sharded entity or a primary key. */
    BY_KEY,
    /** {@code system.actor(name, spec)}. */
    BY_NAME
}
