package dev.casty.cluster.replicated.quorum;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BiConsumer;

/**
 * Tracks a shard's deleted actors until every replica has the deletion, after which their tombstones can be purged.
 * Purging earlier would let a replica that missed the deletion resurrect the actor.
 *
 * <p>An actor that is recreated in the same epoch must appear newer than its predecessor on every replica. The sequence
 * numbers of new actors therefore start above those of all purged tombstones.
 */
final class Tombstones {
    private final Deque<Tombstone> waiting = new ArrayDeque<>(1);
    private long maxPurgedSequence;

    /** A deleted actor, with the deletion's position among the shard's writes. */
    private record Tombstone(long position, String key, ReplicaHead head) {}

    void add(long position, String key, ReplicaHead head) {
        waiting.add(new Tombstone(position, key, head));
    }

    /** Passes the tombstones up to a position, which all replicas have reached, to {@code forget}. */
    void purgeUpTo(long position, BiConsumer<String, ReplicaHead> purge) {
        for (var first = waiting.peek(); first != null && first.position() <= position; first = waiting.peek()) {
            waiting.remove();
            maxPurgedSequence = Math.max(maxPurgedSequence, first.head().sequence());
            purge.accept(first.key(), first.head());
        }
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Returns the head to assume for an unknown key, which may have been purged. */
    ReplicaHead head() {
        return new ReplicaHead(0, maxPurgedSequence);
    }
}
