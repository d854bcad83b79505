package dev.casty.runtime.actor.host;

import java.util.List;

/**
 * One actor's wait for other actors, during which it takes no messages: an edge of the wait-for graph. A cycle of
 * pending waits is a deadlock. Each wait is a new object, which is compared by identity. Thread-safe.
 */
public interface WaitEdge {
    /** Returns the actor that waits. */
    ActorEndpoint waiter();

    /** Whether the wait has yet to end, and can't end before its {@link #blockers} do. */
    boolean isPending();

    /** Returns the waits on this node that must all end before this one can. They need not be pending. */
    List<WaitEdge> blockers();

    /** Whether the waiter is blocked in {@code ask}, for a message that is not a {@code once} request. */
    default boolean isPlainAsk() {
        return false;
    }

    /** Whether the wait ends with a timeout that is shorter than the system's default. */
    default boolean hasShortTimeout() {
        return false;
    }

    /** Returns a phrase such as {@code asks /stock (Count)}, given the waiter of one of the {@link #blockers}. */
    String describe(ActorEndpoint blocker);
}
