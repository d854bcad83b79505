package dev.casty.cluster.ownership;

import java.util.List;
import java.util.Map;

/**
 * A summary of the replicated actors that a node owns and stores, for inspection.
 *
 * @param actors the number of replicated actors that the node owns
 * @param copies the number of actors of which it stores a replica
 * @param missing the number of owned actors that lack a replica, by node name; the name is empty if there are too few
 *     nodes
 * @param moves the most recent moves to and from this node, oldest first
 */
public record OwnershipReport(long actors, long copies, Map<String, Long> missing, List<Move> moves) {
    /** A logged move, with its time on the loop's clock. */
    public record Move(long nanoTime, String text) {}
}
