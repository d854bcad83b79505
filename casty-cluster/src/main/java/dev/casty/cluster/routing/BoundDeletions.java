package dev.casty.cluster.routing;

/**
 * Suspends the lookups of an actor that is bound to a node, from its deletion until the directory has removed it. A
 * spawn would otherwise find the outdated entry, and create nothing. Called on the loop.
 */
public interface BoundDeletions {
    /** Suspends the lookups of a local actor. Returns the version of its entry, or 0 if it is not bound to this node. */
    long beginDeletion(String name);

    /** Suspends the lookups of another node's actor, until this node has a later version of its entry. */
    void onDeletion(String name, long version);
}
