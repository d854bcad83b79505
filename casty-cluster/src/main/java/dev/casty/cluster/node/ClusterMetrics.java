package dev.casty.cluster.node;

import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.replicated.ReplicatedStorage;
import dev.casty.cluster.replicated.coordination.FounderStatus;
import dev.casty.cluster.replicated.ownership.QuorumOwnership;
import dev.casty.cluster.view.MembershipView;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.Measure;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Collects a node's cluster metrics. Thread-safe. */
final class ClusterMetrics {
    private static final Measure MEMBERS =
            Measure.level("casty.cluster.members", "nodes", "Members of the cluster, as this node sees them.");
    private static final Measure PROTOCOL =
            Measure.level("casty.cluster.protocol", "", "The newest wire protocol version of each member.");
    private static final Measure LINKS =
            Measure.level("casty.cluster.links", "nodes", "Other nodes that this node can reach.");
    private static final Measure RECEIVED =
            Measure.count("casty.cluster.received", "bytes", "Bytes received from other nodes.");
    private static final Measure SENT = Measure.count("casty.cluster.sent", "bytes", "Bytes sent to other nodes.");
    private static final Measure FOUNDERS = Measure.level(
            "casty.cluster.founders",
            "nodes",
            "Founders that are members. Without a majority of them, no node can own replicated actors.");
    private static final Measure OWNED =
            Measure.level("casty.cluster.shards.owned", "shards", "Shards of replicated actors that this node owns.");
    private static final Measure MISSING = Measure.level(
            "casty.cluster.copies.missing", "copies", "Replicas that this node's replicated actors are missing.");
    private static final Measure CHANGES = Measure.count(
            "casty.cluster.replica.changes",
            "changes",
            "Changes to this node's replicated actors that were sent to another node.");
    private static final Measure LAG = Measure.level(
            "casty.cluster.replica.lag",
            "changes",
            "Changes to this node's replicated actors that another node has not acknowledged.");
    private static final Measure LEASE = Measure.level(
            "casty.cluster.lease", "seconds", "Time until this node's lease expires unless it is renewed.");
    private static final Measure CERTIFICATE = Measure.level(
            "casty.cluster.certificate.remaining",
            "seconds",
            "Time until the TLS certificate from this node's files expires; negative once it has.");

    private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

    private ClusterMetrics() {}

    /** Returns the metrics of the local actors and of the cluster. */
    static List<Figure> of(NodeComponents wiring, FounderStatus founders) {
        var figures = new ArrayList<>(wiring.local.figures());
        figures.add(MEMBERS.of(wiring.view.members().size()));
        figures.add(LINKS.of(wiring.links.all().stream()
                .filter(PeerLink::isReachable)
                .filter(each -> wiring.view.isLive(each.peer()) && !each.peer().equals(wiring.self))
                .count()));
        protocols(wiring).forEach((member, version) -> figures.add(PROTOCOL.of("member", member, (long) version)));
        var counters = wiring.transport.counters();
        figures.add(RECEIVED.of(counters.bytesIn.get()));
        figures.add(SENT.of(counters.bytesOut.get()));
        wiring.transport.certificates().stream()
                .mapToLong(each -> each.to().toEpochMilli() - wiring.local.wallMillis())
                .min()
                .ifPresent(millis -> figures.add(CERTIFICATE.of(Math.floorDiv(millis, 1000))));
        var owners = wiring.sharding.owners();
        if (owners != null) {
            if (wiring.mode.hasFounders()) {
                figures.add(FOUNDERS.of(founders.liveCount()));
            }
            figures.add(OWNED.of(owners.table().all().size()));
            var quorums = ReplicatedStorage.of(wiring.sharding).flatMap(ReplicatedStorage::ownership);
            figures.add(MISSING.of(quorums.map(QuorumOwnership::missingReplicas).orElse(0.0)));
            quorums.map(QuorumOwnership::progress).orElse(List.of()).forEach(each -> {
                figures.add(CHANGES.of("replica", each.node(), each.changes()));
                figures.add(LAG.of("replica", each.node(), each.behind()));
            });
            figures.add(LEASE.of(owners.lease().nanosLeft() / NANOS_PER_SECOND));
        }
        return List.copyOf(figures);
    }

    /** Returns the newest protocol version of each member by its id, except for those that have yet to announce it. */
    private static SortedMap<String, Integer> protocols(NodeComponents wiring) {
        var introductions = wiring.links.introductions();
        var versions = new TreeMap<String, Integer>();
        for (var member : wiring.view.others()) {
            introductions.of(member).ifPresent(each -> versions.put(MembershipView.idOf(member), each.protocol()));
        }
        versions.put(MembershipView.idOf(wiring.self), introductions.own().protocol());
        return versions;
    }
}
