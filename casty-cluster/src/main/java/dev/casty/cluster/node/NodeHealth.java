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
    private final Node node;
    private final List<NodeAddress> founders;
    private final Instant begun;
    private volatile boolean joined;
    private volatile @Nullable Instant leaving;

    NodeHealth(Node node, List<NodeAddress> founders) {
        this.node = node;
        this.founders = List.copyOf(founders);
        begun = wallTime();
    }

    private Instant wallTime() {
        return Instant.ofEpochMilli(node.local().wallMillis());
    }

    void joined() {
        joined = true;
    }

    void leaves() {
        leaving = leaving == null ? wallTime() : leaving;
    }

    Health health() {
        var own = node.local().health();
        if (!own.live()) {
            return own;
        }
        var reasons = new ArrayList<Reason>();
        var outdated = node.outdated().map(each -> new Reason(each, begun, true));
        Stream.of(outdated, membership(), arrival(), majority())
                .flatMap(Optional::stream)
                .forEach(reasons::add);
        reasons.addAll(own.reasons());
        return new Health(reasons);
    }

    private String authority() {
        return node.mode().sharesJournal() ? "the authority, by default the shared database," : "the authority";
    }

    private Optional<Reason> membership() {
        var since = leaving;
        if (since != null) {
            return Optional.of(new Reason(
                    "this node is leaving the cluster, and other nodes are taking over its actors", since, false));
        }
        return joined
                ? Optional.empty()
                : Optional.of(new Reason("this node has not joined the cluster yet. " + node.seeds(), begun, false));
    }

    private Optional<Reason> arrival() {
        return leaving == null && node.isArriving()
                ? Optional.of(new Reason(
                        "this node has just started, and has yet to get its share of the clustered actors."
                                + " This takes a few seconds",
                        begun,
                        false))
                : Optional.empty();
    }

    /**
     * Reports a lost lease, unless the node is leaving and has released it. A node that has just started is ready
     * without a majority, because Kubernetes may start the other nodes only then.
     */
    private Optional<Reason> majority() {
        long nanos = leaving == null ? node.lackingNanos() : 0;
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
                                        + node.wiring().difficulties().with(missing)
                                        + ". Start the nodes that have stopped"),
                wallTime().minusNanos(nanos),
                false));
    }
}
