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
        var replicas = new LinkedHashSet<Long>();
        replicas.add(self);
        replicas.addAll(placement);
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
        if (hasReplicas(entry, target)
                || target.stream().filter(context::isAlive).count() < shard.quorum()) {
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
        var target = new LinkedHashSet<>(placement);
        keepLiveReplicas(target, entry.assignment().replicas());
        if (!target.contains(self)) {
            // The owner must remain a replica until it has handed the shard over.
            if (target.size() == shard.replicas()) {
                target.removeLast();
            }
            target.add(self);
        }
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
    private void keepLiveReplicas(Set<Long> target, List<Long> current) {
        for (long newcomer : List.copyOf(target)) {
            if (!context.isAlive(newcomer) && !current.contains(newcomer)) {
                current.stream()
                        .filter(each -> !target.contains(each) && context.isAlive(each) && roster.contains(each))
                        .findFirst()
                        .ifPresent(kept -> {
                            target.remove(newcomer);
                            target.add(kept);
                        });
            }
        }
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
        var wanted = Stream.concat(Stream.of(self), roster.placementOf(shard).stream())
                .distinct()
                .limit(shard.replicas())
                .toList();
        var replicas = keepDisks(shard, wanted, owned.assignment());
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
