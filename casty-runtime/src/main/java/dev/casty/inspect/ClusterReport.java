package dev.casty.inspect;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * One node's view of the cluster.
 *
 * @param node the address of the reporting node
 * @param members the nodes that this node considers alive, plus any founders (voting members) that it does not
 * @param withoutMajority how long this node has been out of contact with a majority of the founders; zero if it is in
 *     contact or there are no founders
 * @param ownedActors the number of replicated actors that this node owns, including passivated ones
 * @param copies the number of replicated actors for which this node holds a replica
 * @param missing the missing replicas of this node's actors
 * @param replicas the replication progress of this node's actors on each of the other nodes
 * @param changes recent membership and ownership changes with their reasons, newest first
 * @since 0.1.0
 */
public record ClusterReport(
        String node,
        List<Member> members,
        Duration withoutMajority,
        long ownedActors,
        long copies,
        List<Missing> missing,
        List<Replica> replicas,
        List<Change> changes) {
    public ClusterReport {
        members = List.copyOf(members);
        missing = List.copyOf(missing);
        replicas = List.copyOf(replicas);
        changes = List.copyOf(changes);
    }

    /** Creates a report with an empty {@link #replicas} list. */
    public ClusterReport(
            String node,
            List<Member> members,
            Duration withoutMajority,
            long ownedActors,
            long copies,
            List<Missing> missing,
            List<Change> changes) {
        this(node, members, withoutMajority, ownedActors, copies, missing, List.of(), changes);
    }

    /**
     * A node of the cluster.
     *
     * @param address the node's address
     * @param alive whether the node is currently a member
     * @param founder whether the node is a founder, that is, one of the voting members that decide ownership
     * @param share the node's estimated fraction of the hash ring, from 0 to 1, and therefore of newly placed actors
     *     without replicas
     */
    public record Member(String address, boolean alive, boolean founder, double share) {}

    /**
     * Replicas that are missing or out of date on one node.
     *
     * @param node the address of the node that should hold them; empty if the cluster has too few nodes
     * @param actors the number of affected actors
     */
    public record Missing(String node, long actors) {}

    /**
     * The replication progress on a node that holds replicas of the reporting node's actors.
     *
     * @param node the address of the node that holds the replicas
     * @param changes the number of changes sent to that node since the reporting node started
     * @param behind the replication lag: the number of changes that the node has not acknowledged
     */
    public record Replica(String node, long changes, long behind) {}

    /**
     * A change in membership or ownership.
     *
     * @param time the wall-clock time of the change
     * @param text a human-readable description
     */
    public record Change(Instant time, String text) {}
}
