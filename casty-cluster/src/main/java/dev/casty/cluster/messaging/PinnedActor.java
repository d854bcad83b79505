package dev.casty.cluster.messaging;

/** Tells whether the target of an ask is a clustered actor that is pinned to its node. */
public interface PinnedActor {
    /** Returns whether the local spawn pinned the actor. Thread-safe. */
    boolean isPinned();
}
