package dev.casty.cluster.replicated.ownership;

import dev.casty.inspect.ClusterReport.Replica;
import java.util.List;
import java.util.Map;

/**
 * A summary of the replicated actors that a node owns and stores, for inspection.
 *
 * @param actors the number of replicated actors that the node owns
 * @param copies the number of actors of which it stores a replica
 * @param missing the number of owned actors that lack a replica, by node name; the name is empty if there are too few
 *     nodes
 * @param progress the replication progress at the last check, sorted by node name
 */
public record ReplicationReport(long actors, long copies, Map<String, Long> missing, List<Replica> progress) {
    /** The report of a node without replicas. */
    public static final ReplicationReport NONE = new ReplicationReport(0, 0, Map.of(), List.of());
}
