package dev.casty.cluster.node;

import dev.casty.Health;
import dev.casty.Health.Reason;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes a node's health from its local actor system, its cluster membership and its lease. Thread-safe. */
final class NodeHealth {
    private final ClusterNode node;
    private final List<NodeAddress> founders;
    private final Instant startTime;
    private volatile boolean joined;
    private volatile @Nullable Instant leavingSince;

    NodeHealth(ClusterNode node, List<NodeAddress> founders) {
        this.node = node;
        this.founders = List.copyOf(founders);
        startTime = wallTime();
    }

    private Instant wallTime() {
        return Instant.ofEpochMilli(node.local().wallMillis());
    }

    void onJoined() {
        joined = true;
    }

    void onLeaving() {
        leavingSince = leavingSince == null ? wallTime() : leavingSince;
    }

    Health health() {
        var localHealth = node.local().health();
        if (!localHealth.live()) {
            return localHealth;
        }
        var reasons = new ArrayList<Reason>();
        var journalProblem = node.journalProblem().map(each -> new Reason(each, startTime, true));
        Stream.of(journalProblem, membership(), startup(), lease())
                .flatMap(Optional::stream)
                .forEach(reasons::add);
        reasons.addAll(localHealth.reasons());
        return new Health(reasons);
    }

    private String authority() {
        return node.mode().sharesJournal() ? "the authority, by default the shared database," : "the authority";
    }

    private Optional<Reason> membership() {
        var since = leavingSince;
        if (since != null) {
            return Optional.of(new Reason(
                    "this node is leaving the cluster, and other nodes are taking over its actors", since, false));
        }
        return joined
                ? Optional.empty()
                : Optional.of(
                        new Reason("this node has not joined the cluster yet. " + node.seeds(), startTime, false));
    }

    private Optional<Reason> startup() {
        return leavingSince == null && node.isStarting()
                ? Optional.of(new Reason(
                        "this node has just started, and has yet to get its share of the clustered actors."
                                + " This takes a few seconds",
                        startTime,
                        false))
                : Optional.empty();
    }

    /**
     * Reports a lost lease, unless the node is leaving and has released it. A node that has just started is ready
     * without a majority, because Kubernetes may start the other nodes only then.
     */
    private Optional<Reason> lease() {
        long nanos = leavingSince == null ? node.nanosWithoutLease() : 0;
        if (nanos == 0) {
            return Optional.empty();
        }
        if (!node.mode().hasFounders()) {
            return Optional.of(new Reason(
                    authority() + " does not answer this node. Until it does, asks to the cluster's durable actors fail"
                            + " on this node",
                    wallTime().minusNanos(nanos),
                    false));
        }
        var members = node.members().stream().map(Peer::address).toList();
        var missing = founders.stream().filter(each -> !members.contains(each)).toList();
        var text = "no majority of the founders " + founders + " answers this node. Until one does, asks to actors with"
                + " QUORUM or ALL fail on this node";
        return Optional.of(new Reason(
                text
                        + (missing.isEmpty()
                                ? "; all of them are members, so this may resolve in a few seconds"
                                : ". Unreachable: "
                                        + node.wiring().connectFailures().describe(missing)
                                        + ". Start the nodes that have stopped"),
                wallTime().minusNanos(nanos),
                false));
    }
}
