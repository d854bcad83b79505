package dev.casty;

/**
 * Determines where in a cluster an actor runs and where its name is visible. An actor without a scope runs in the
 * system that spawned it, and its name is local to that system. Obtain a scope from {@code ClusterScope} in
 * {@code casty-cluster}; do not implement this interface yourself.
 *
 * @since 0.1.0
 */
public interface Scope {}
