package dev.casty.cluster.replicated.ownership;

import dev.casty.cluster.ownership.OwnedShard;
import dev.casty.cluster.ownership.OwnershipContext;
import dev.casty.cluster.ownership.RosterTracker;
import dev.casty.cluster.ownership.ShardAssignment;
import dev.casty.cluster.ownership.ShardLifecycle;
import dev.casty.cluster.shard.Shard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses the stores that hold a shard's replicas, and moves the replicas there without interrupting its actors. */
final class ReplicaPlacement {
    /** A shard's writes wait while its replicas change, so a change should not queue behind hundreds of others. */
    private static final int MAX_CONCURRENT_RECONFIGURATIONS = 32;

    private final QuorumOwnership protocol;
    private final ShardLifecycle shards;
    private final OwnershipContext context;
    private final RosterTracker roster;
    private final long self;
    private final Set<Shard> reconfiguring = new HashSet<>();

    ReplicaPlacement(QuorumOwnership protocol, ShardLifecycle shards) {
        this.protocol = protocol;
        this.shards = shards;
        context = shards.context();
        roster = shards.roster();
        self = context.self();
    }

    /** Returns the replicas to use if this node takes the shard: the current ones if they include it and suffice. */
    List<Long> nextReplicas(Shard shard, ShardAssignment assignment) {
        var placement = roster.placementOf(shard);
        if (assignment.replicas().contains(self) && assignment.replicas().size() >= placement.size()) {
            return assignment.replicas();
        }
        var replicas = new LinkedHashSet<>(withOwner(shard, placement));
        replicas.addAll(assignment.replicas());
        return keepDisks(shard, replicas.stream().limit(shard.replicas()).toList(), assignment);
    }

    /**
     * Returns whether the shard's replicas should move to their placement, which must be possible without interrupting
     * its actors. Starts the move, unless too many are in progress.
     */
    boolean moveReplicas(OwnedShard entry, List<Long> placement) {
        var shard = entry.shard();
        var target = targetReplicas(shard, placement, entry);
        if (hasReplicas(entry, target) || !hasLiveQuorum(shard, target)) {
            return false;
        }
        reconfiguring.removeIf(each -> !isChanging(each));
        if (reconfiguring.size() < MAX_CONCURRENT_RECONFIGURATIONS) {
            reconfiguring.add(shard);
            reconfigure(entry, target);
        }
        return true;
    }

    private static boolean hasReplicas(OwnedShard entry, List<Long> replicas) {
        return Set.copyOf(replicas).equals(Set.copyOf(entry.assignment().replicas()));
    }

    private boolean isChanging(Shard shard) {
        var entry = shards.table().get(shard);
        return entry != null && entry.isChanging();
    }

    /**
     * Returns the replicas that a shard should have. If the placement is smaller than a quorum, some current replicas
     * stay, because the epoch could not open otherwise. Apart from that, a store that has left is dropped even without
     * a replacement, so that the next owner doesn't have to wait for it.
     */
    private List<Long> targetReplicas(Shard shard, List<Long> placement, OwnedShard entry) {
        var live = keepLiveReplicas(shard, placement, entry.assignment().replicas());
        var target = new LinkedHashSet<>(withOwner(shard, live));
        var current = new ArrayList<>(entry.assignment().replicas());
        current.sort((one, other) -> Boolean.compare(context.isAlive(other), context.isAlive(one)));
        for (long each : current) {
            if (target.size() < shard.quorum()) {
                target.add(each);
            }
        }
        return keepDisks(shard, List.copyOf(target), entry.assignment());
    }

    /**
     * Keeps a read quorum on disks if the shard has one. As nodes with journals leave, their replicas would otherwise
     * move into memory, and the shard could not be opened after the last node has stopped.
     */
    private List<Long> keepDisks(Shard shard, List<Long> wanted, ShardAssignment current) {
        var profiles = roster.knownProfiles();
        int needed = shard.readQuorum(shard.replicas());
        var disks = current.authoritativeReplicas().stream()
                .filter(profiles::isDurable)
                .toList();
        if (!roster.placement().isBalanced() || disks.size() < needed) {
            return wanted;
        }
        var kept = disks.stream()
                .filter(each -> !wanted.contains(each))
                .sorted(Comparator.comparing(each -> !context.isAlive(each)))
                .iterator();
        var result = new ArrayList<>(wanted);
        for (long each : wanted.reversed()) {
            boolean lacksDisks = result.stream().filter(profiles::isDurable).count() < needed;
            if (lacksDisks && each != self && !profiles.isDurable(each) && kept.hasNext()) {
                result.set(result.indexOf(each), kept.next());
            }
        }
        return List.copyOf(result);
    }

    /** Postpones a move from a live store to one that is down, which would leave the shard with fewer live replicas. */
    private List<Long> keepLiveReplicas(Shard shard, List<Long> placement, List<Long> current) {
        var target = placement;
        for (long each : placement) {
            if (!context.isAlive(each) && !current.contains(each)) {
                target = postponeMoveTo(each, shard, target, current);
            }
        }
        return target;
    }

    private List<Long> postponeMoveTo(long newcomer, Shard shard, List<Long> target, List<Long> current) {
        var options = current.stream()
                .filter(each -> !target.contains(each) && context.isAlive(each) && roster.contains(each))
                .map(kept -> replace(target, newcomer, kept))
                .toList();
        return options.isEmpty() ? target : preferSpread(shard, options);
    }

    /**
     * Makes room for this node among some stores, because the owner must be a replica until it has handed the shard
     * over. It displaces the last store that it can without giving a zone the majority, even the preferred owner.
     */
    private List<Long> withOwner(Shard shard, List<Long> stores) {
        if (stores.contains(self)) {
            return stores;
        }
        if (stores.size() < shard.replicas()) {
            return Stream.concat(stores.stream(), Stream.of(self)).toList();
        }
        return preferSpread(
                shard,
                stores.reversed().stream()
                        .map(displaced -> replace(stores, displaced, self))
                        .toList());
    }

    /** Returns the first replica set that has a live quorum and no majority in one zone, or else the first of all. */
    private List<Long> preferSpread(Shard shard, List<List<Long>> options) {
        return options.stream()
                .filter(each -> hasLiveQuorum(shard, each))
                .filter(each -> roster.knownProfiles().zoneWithMajorityOf(each).isEmpty())
                .findFirst()
                .orElse(options.getFirst());
    }

    private boolean hasLiveQuorum(Shard shard, List<Long> replicas) {
        return replicas.stream().filter(context::isAlive).count() >= shard.quorum();
    }

    private static List<Long> replace(List<Long> stores, long removed, long added) {
        return Stream.concat(stores.stream().filter(each -> each != removed), Stream.of(added))
                .toList();
    }

    private void reconfigure(OwnedShard owned, List<Long> replicas) {
        if (!shards.lease().isHeld()) {
            return;
        }
        var next = owned.assignment().reassign(self, shards.lease().term(), replicas);
        owned.setReassigning(true);
        shards.record(owned, next, register -> {
            owned.setReassigning(false);
            if (!shards.table().contains(owned) || !owned.primary().isOpen()) {
                return;
            }
            if (register != null && register.holds(next.toBytes())) {
                startNextEpoch(owned, next, register.version());
            } else if (register != null && register.version() != owned.version()) {
                owned.primary().close(ShardLifecycle.OWNED_ELSEWHERE);
            }
        });
    }

    /**
     * Replaces new replicas that disappeared before a quorum of them caught up, for example because one left and
     * another died. This is safe because the previous replicas are still authoritative.
     */
    void replaceUnresponsive(OwnedShard owned) {
        var shard = owned.shard();
        var replicas = keepDisks(shard, withOwner(shard, roster.placementOf(shard)), owned.assignment());
        if (!shards.lease().isHeld() || hasReplicas(owned, replicas)) {
            return;
        }
        var next = owned.assignment().reassign(self, shards.lease().term(), replicas);
        shards.record(owned, next, register -> {
            boolean isStillOpening =
                    shards.table().contains(owned) && !owned.primary().isOpen();
            if (isStillOpening && register != null && register.holds(next.toBytes())) {
                startNextEpoch(owned, next, register.version());
            }
        });
    }

    private void startNextEpoch(OwnedShard owned, ShardAssignment next, long version) {
        var primary = protocol.newPrimary(owned.shard(), next);
        primary.takeOverFrom(QuorumOwnership.primaryOf(owned));
        shards.startEpoch(primary, next, version);
    }
}
