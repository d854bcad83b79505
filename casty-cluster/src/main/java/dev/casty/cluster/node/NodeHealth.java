package dev.casty.cluster.node;

import dev.casty.Health;
import dev.casty.Health.Reason;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.ownership.ServiceGap;
import dev.casty.cluster.view.MembershipView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes a node's health from its local actor system, its cluster membership and its lease. Thread-safe. */
final class NodeHealth {
    private final ClusterNode node;
    private final NodeComponents wiring;
    private final List<String> configuredFounders;
    private final Supplier<List<Reason>> keyedScope;
    private final RoleCoverage roles;
    private final Instant startTime;
    private final long startNanos;
    private volatile boolean joined;
    private volatile @Nullable Instant leavingSince;

    NodeHealth(ClusterNode node, List<NodeAddress> founders, Supplier<List<Reason>> keyedScope, RoleCoverage roles) {
        this.node = node;
        this.roles = roles;
        this.keyedScope = keyedScope;
        wiring = node.wiring();
        configuredFounders = founders.stream().map(NodeAddress::toString).toList();
        startTime = wallTime();
        startNanos = node.local().nanoTime();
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
        var reasons = new ArrayList<Reason>();
        if (localHealth.live()) {
            var journalProblem = wiring.discovery
                    .foreignJournal()
                    .or(wiring.sharding.storage()::journalProblem)
                    .map(each -> new Reason(each, startTime, true));
            var lease = lease();
            Stream.of(journalProblem, exclusion(), membership(), startup(), lease, missingMajority())
                    .flatMap(Optional::stream)
                    .forEach(reasons::add);
            if (lease.isEmpty()) {
                reasons.addAll(serviceGaps());
            }
        }
        reasons.addAll(keyedScope.get());
        reasons.addAll(localHealth.reasons());
        reasons.addAll(wiring.links.refused().warnings());
        wiring.sharding.storage().warnings().forEach(each -> reasons.add(toReason(each)));
        reasons.addAll(missingClasses());
        reasons.addAll(roles.warnings());
        reasons.addAll(expiringCertificates());
        handover().ifPresent(reasons::add);
        return new Health(reasons);
    }

    private Optional<Reason> exclusion() {
        var owners = wiring.sharding.owners();
        return owners != null && owners.needsRestart()
                ? Optional.of(new Reason(
                        "this node never reached the nodes that were running, so it doesn't take over now that they"
                                + " are gone. Restart it if it should start the cluster",
                        startTime,
                        true))
                : Optional.empty();
    }

    private List<Reason> missingClasses() {
        var reasons = new ArrayList<Reason>();
        for (var member : node.members()) {
            var missing = wiring.match.missingOn(member);
            if (!missing.isEmpty()) {
                reasons.add(Reason.warning(
                        member.address() + " lacks the actor classes " + missing
                                + ", so asks to the actors that are placed"
                                + " there fail without being processed. Finish the rollout",
                        startTime));
            }
        }
        return reasons;
    }

    /** An expired certificate leaves the node ready, because its open connections keep working. */
    private List<Reason> expiringCertificates() {
        return wiring.transport.certificates().stream()
                .flatMap(
                        each -> each.warning(wallTime()).map(text -> Reason.warning(text, each.warningTime())).stream())
                .toList();
    }

    private Optional<Reason> handover() {
        var since = Objects.requireNonNullElse(leavingSince, startTime);
        return node.leave().problem().map(each -> new Reason(each, since, false));
    }

    /** Most gaps are warnings, because other nodes can't serve those actors either. */
    private List<Reason> serviceGaps() {
        var owners = wiring.sharding.owners();
        if (owners == null || leavingSince != null) {
            return List.of();
        }
        return owners.serviceGaps().stream().map(this::toReason).toList();
    }

    private Reason toReason(ServiceGap gap) {
        var since = wallTime().minusNanos(wiring.loop.nanoTime() - gap.sinceNanos());
        return gap.affectsMost() ? new Reason(gap.text(), since, false) : Reason.warning(gap.text(), since);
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
        return leavingSince == null && wiring.sharding.isStarting()
                ? Optional.of(new Reason(
                        "this node has just started, and has yet to get its share of the clustered actors."
                                + " This takes a few seconds",
                        startTime,
                        false))
                : Optional.empty();
    }

    /**
     * Warns of a node that has had no majority since its start. It stays ready, because Kubernetes may start the other
     * founders only then.
     */
    private Optional<Reason> missingMajority() {
        var owners = wiring.sharding.owners();
        boolean isMissing = owners != null
                && wiring.roles.isMain()
                && !owners.lease().wasHeld()
                && node.mode().hasFounders()
                && leavingSince == null
                && node.local().nanoTime() - startNanos > wiring.settings.takeoverNanos();
        return isMissing && !absentFounders().isEmpty()
                ? Optional.of(Reason.warning(describeMissingMajority(), startTime))
                : Optional.empty();
    }

    /** Reports a lost lease, unless the node is leaving and has released it. */
    private Optional<Reason> lease() {
        var owners = wiring.sharding.owners();
        long nanos = owners != null && leavingSince == null ? owners.lease().nanosSinceExpiry() : 0;
        if (nanos == 0) {
            return Optional.empty();
        }
        var text = node.mode().hasFounders()
                ? describeMissingMajority()
                : authority() + " does not answer this node. Until it does, asks to the cluster's durable actors fail"
                        + " on this node";
        return Optional.of(new Reason(text, wallTime().minusNanos(nanos), false));
    }

    private String describeMissingMajority() {
        var current = node.founders().all();
        var absent = absentFounders();
        return "no majority of the founders " + (current.isEmpty() ? configuredFounders : current)
                + " answers this node. Until one does, asks to actors with QUORUM or ALL fail on this node"
                + (absent.isEmpty()
                        ? "; all of them are members, so this may resolve in a few seconds"
                        : ". Unreachable: " + wiring.connectFailures.describe(absent)
                                + ". Start the nodes that have stopped, with their journals");
    }

    /** The configuration names only the initial founders, so it applies until they have met. */
    private List<String> absentFounders() {
        var current = node.founders();
        if (!current.all().isEmpty()) {
            return current.absent();
        }
        var members = node.members().stream().map(MembershipView::idOf).toList();
        return configuredFounders.stream()
                .filter(each -> !members.contains(each))
                .toList();
    }
}
