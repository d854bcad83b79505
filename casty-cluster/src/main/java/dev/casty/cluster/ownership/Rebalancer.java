package dev.casty.cluster.ownership;

import dev.casty.cluster.replication.Shard;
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
    private static final int MOVES = 16;

    private final long self;
    private final OwnedShards owned;
    private final AgreedStores agreed;
    private final StoreNetwork network;
    private final ShardActors actors;
    private final Set<Shard> moving = new HashSet<>();

    Rebalancer(long self, OwnedShards owned, AgreedStores agreed, StoreNetwork network, ShardActors actors) {
        this.self = self;
        this.owned = owned;
        this.agreed = agreed;
        this.network = network;
        this.actors = actors;
    }

    /** Called periodically to start the next moves. */
    void check() {
        int room = MOVES - moving.size();
        for (var each : List.copyOf(owned.holdings().all().keySet())) {
            if (room <= 0) {
                return;
            }
            if (lookAfter(each)) {
                room--;
            }
        }
    }

    /** Starts a reconfiguration or handover if an owned shard needs one, and returns whether it did. */
    boolean lookAfter(Shard shard) {
        var holding = owned.holdings().of(shard);
        if (holding == null || !holding.primary.isOpen() || moving.contains(shard)) {
            return false;
        }
        var placement = agreed.placementOf(shard);
        if (placement.isEmpty()) {
            return false;
        }
        if (replaceReplicas(shard, placement, holding)) {
            return true;
        }
        long first = shard.isShared()
                ? placement.stream().filter(this::isThere).findFirst().orElse(placement.getFirst())
                : placement.getFirst();
        // A singleton moves only when its node leaves or fails.
        if (!shard.isOfSingletons() && isHeir(first, holding)) {
            giveTo(shard, first);
            return true;
        }
        return false;
    }

    /** Returns whether a store's node is alive and in sync, so that it can take over immediately. */
    private boolean isHeir(long store, Holding holding) {
        return store != holding.primary.terms().self()
                && (holding.primary.ofShard().isShared()
                        || holding.grant.replicas().contains(store))
                && network.isLive(store)
                && holding.primary.isSynced(store);
    }

    /** Starts moving the shard's replicas to their placement, if that is possible without interrupting its actors. */
    private boolean replaceReplicas(Shard shard, List<Long> placement, Holding holding) {
        if (shard.isShared()) {
            return false;
        }
        var wanted = wanted(shard, placement, holding);
        if (new HashSet<>(wanted).equals(new HashSet<>(holding.grant.replicas()))
                || wanted.stream().filter(this::isThere).count() < shard.quorum()) {
            return false;
        }
        owned.reconfigure(shard, wanted);
        return true;
    }

    private boolean isThere(long store) {
        return store == self || network.isLive(store);
    }

    /**
     * Returns the replicas that a shard should have. If the placement is smaller than a quorum, some current replicas
     * stay, because the epoch could not open otherwise. Apart from that, a store that has left is dropped even without
     * a replacement, so that the next owner doesn't have to wait for it.
     */
    private List<Long> wanted(Shard shard, List<Long> placement, Holding holding) {
        var wanted = new LinkedHashSet<>(placement);
        if (!wanted.contains(self)) {
            // The owner must remain a replica until it has handed the shard over.
            if (wanted.size() == shard.replicas()) {
                wanted.remove(placement.getLast());
            }
            wanted.add(self);
        }
        var present = new ArrayList<>(holding.grant.replicas());
        present.sort((one, other) -> Boolean.compare(isThere(other), isThere(one)));
        for (long each : present) {
            if (wanted.size() < shard.quorum()) {
                wanted.add(each);
            }
        }
        return List.copyOf(wanted);
    }

    /** Stops the shard's actors, releases the shard, and asks the successor, unless that is 0, to take it. */
    private void giveTo(Shard shard, long successor) {
        moving.add(shard);
        actors.evict(
                shard,
                () -> owned.release(shard, successor, () -> {
                    moving.remove(shard);
                    actors.resume(shard);
                }));
    }

    // ---- leaving

    /** Hands over every shard that a remaining node can take, and returns whether none is left. */
    boolean releaseAll() {
        for (var each : List.copyOf(owned.holdings().all().entrySet())) {
            var shard = each.getKey();
            if (each.getValue().primary.isOpen() && !moving.contains(shard)) {
                release(shard, each.getValue());
            }
        }
        return owned.holdings().all().isEmpty() && moving.isEmpty();
    }

    private void release(Shard shard, Holding holding) {
        var placement = agreed.placementOf(shard);
        if (placement.isEmpty()) {
            giveTo(shard, 0); // No node remains.
        } else if (!replaceReplicas(shard, placement, holding)) {
            placement.stream().filter(each -> isHeir(each, holding)).findFirst().ifPresent(heir -> giveTo(shard, heir));
        }
    }
}
