package dev.casty.cluster.ownership;

import dev.casty.cluster.quorum.Shard;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Moves this node's shards toward their placement on the roster, by changing their replicas or handing them over. Only
 * a few shards move at a time, so that few requests are delayed.
 */
final class Rebalancer {
    private static final int MAX_CONCURRENT_MOVES = 16;
    /** A shard's writes wait while its replicas change, so a change should not queue behind hundreds of others. */
    private static final int MAX_CONCURRENT_RECONFIGURATIONS = 32;

    private final long self;
    private final ShardLifecycle owned;
    private final RosterTracker roster;
    private final StoreNetwork network;
    private final ShardActors actors;
    private final Set<Shard> moving = new HashSet<>();
    private final Set<Shard> reconfiguring = new HashSet<>();

    Rebalancer(long self, ShardLifecycle owned, RosterTracker roster, StoreNetwork network, ShardActors actors) {
        this.self = self;
        this.owned = owned;
        this.roster = roster;
        this.network = network;
        this.actors = actors;
    }

    /** Called periodically to start the next moves. */
    void check() {
        int budget = MAX_CONCURRENT_MOVES - moving.size();
        for (var each : List.copyOf(owned.table().all().keySet())) {
            if (budget <= 0) {
                return;
            }
            if (rebalance(each)) {
                budget--;
            }
        }
    }

    /** Starts a reconfiguration or handover if an owned shard needs one, and returns whether it does. */
    boolean rebalance(Shard shard) {
        var entry = owned.table().get(shard);
        if (entry == null || !canMove(entry)) {
            return false;
        }
        var placement = roster.placementOf(shard);
        if (placement.isEmpty()) {
            return false;
        }
        if (replaceReplicas(shard, placement, entry)) {
            return true;
        }
        long preferred = shard.isShared()
                ? placement.stream().filter(this::isAlive).findFirst().orElse(placement.getFirst())
                : placement.getFirst();
        // A singleton moves only when its node leaves or fails.
        if (!shard.isForSingletons() && canTakeOver(preferred, entry)) {
            handOver(shard, preferred);
            return true;
        }
        return false;
    }

    private boolean canMove(OwnedShard entry) {
        return entry.primary.isOpen() && !entry.reconfiguring && !moving.contains(entry.primary.shard());
    }

    /** Returns whether a store's node is alive and in sync, so that it can take over immediately. */
    private boolean canTakeOver(long store, OwnedShard entry) {
        return store != entry.primary.replicaSet().self()
                && (entry.primary.shard().isShared()
                        || entry.assignment.replicas().contains(store))
                && network.isLive(store)
                && entry.primary.isSynced(store);
    }

    /**
     * Returns whether the shard's replicas should move to their placement, which must be possible without interrupting
     * its actors. Starts the move, unless too many are in progress.
     */
    private boolean replaceReplicas(Shard shard, List<Long> placement, OwnedShard entry) {
        if (shard.isShared()) {
            return false;
        }
        var target = targetReplicas(shard, placement, entry);
        if (new HashSet<>(target).equals(new HashSet<>(entry.assignment.replicas()))
                || target.stream().filter(this::isAlive).count() < shard.quorum()) {
            return false;
        }
        reconfiguring.removeIf(each -> !isChanging(each));
        if (reconfiguring.size() < MAX_CONCURRENT_RECONFIGURATIONS) {
            reconfiguring.add(shard);
            owned.reconfigure(shard, target);
        }
        return true;
    }

    private boolean isChanging(Shard shard) {
        var entry = owned.table().get(shard);
        return entry != null && entry.isChanging();
    }

    private boolean isAlive(long store) {
        return store == self || network.isLive(store);
    }

    /**
     * Returns the replicas that a shard should have. If the placement is smaller than a quorum, some current replicas
     * stay, because the epoch could not open otherwise. Apart from that, a store that has left is dropped even without
     * a replacement, so that the next owner doesn't have to wait for it.
     */
    private List<Long> targetReplicas(Shard shard, List<Long> placement, OwnedShard entry) {
        var target = new LinkedHashSet<>(placement);
        if (!target.contains(self)) {
            // The owner must remain a replica until it has handed the shard over.
            if (target.size() == shard.replicas()) {
                target.remove(placement.getLast());
            }
            target.add(self);
        }
        var current = new ArrayList<>(entry.assignment.replicas());
        current.sort((one, other) -> Boolean.compare(isAlive(other), isAlive(one)));
        for (long each : current) {
            if (target.size() < shard.quorum()) {
                target.add(each);
            }
        }
        return List.copyOf(target);
    }

    /** Stops the shard's actors, releases the shard, and asks the successor, unless that is 0, to take it. */
    private void handOver(Shard shard, long successor) {
        moving.add(shard);
        actors.evict(
                shard,
                () -> owned.release(shard, successor, () -> {
                    moving.remove(shard);
                    actors.resume(shard);
                }));
    }

    // ---- leaving

    int ownedCount() {
        return owned.table().all().size();
    }

    /** Hands over every shard that a remaining node can take, and returns whether none is left. */
    boolean releaseAll() {
        for (var each : List.copyOf(owned.table().all().entrySet())) {
            if (canMove(each.getValue())) {
                release(each.getKey(), each.getValue());
            }
        }
        return owned.table().all().isEmpty() && moving.isEmpty();
    }

    private void release(Shard shard, OwnedShard entry) {
        var placement = roster.placementOf(shard);
        if (placement.isEmpty()) {
            handOver(shard, 0); // No node remains.
        } else if (!replaceReplicas(shard, placement, entry)) {
            placement.stream()
                    .filter(each -> canTakeOver(each, entry))
                    .findFirst()
                    .ifPresent(successor -> handOver(shard, successor));
        }
    }
}
