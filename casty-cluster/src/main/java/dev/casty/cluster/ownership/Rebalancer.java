package dev.casty.cluster.ownership;

import dev.casty.cluster.shard.Shard;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Moves this node's shards toward their placement on the roster, by moving their states or handing them over. Only a
 * few shards move at a time, so that few requests are delayed.
 */
final class Rebalancer {
    private static final int MAX_CONCURRENT_MOVES = 16;
    private final OwnershipProtocol protocol;
    private final OwnershipContext context;
    private final ShardLifecycle owned;
    private final RosterTracker roster;
    private final Set<Shard> moving = new HashSet<>();

    Rebalancer(OwnershipProtocol protocol) {
        this.protocol = protocol;
        owned = protocol.shards();
        context = owned.context();
        roster = owned.roster();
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

    /** Starts to move an owned shard or its states if they are misplaced, and returns whether they are. */
    boolean rebalance(Shard shard) {
        var entry = owned.table().get(shard);
        if (entry == null || !canMove(entry)) {
            return false;
        }
        var placement = roster.placementOf(shard);
        if (placement.isEmpty()) {
            return false;
        }
        if (protocol.moveStates(entry, placement)) {
            return true;
        }
        if (placement.getFirst() == context.self()) {
            return false; // the usual case, which is checked several times a second for every shard
        }
        long successor = successorOf(entry, placement);
        // A singleton moves only when its node leaves or fails.
        if (!shard.isForSingletons() && canTakeOver(successor, entry)) {
            handOver(shard, successor);
            return true;
        }
        return false;
    }

    /**
     * Returns the store that should own a shard next, which is usually the preferred one. If that is in this node's
     * zone, they can't both be replicas, so the shard gets there by way of a replica in another zone.
     */
    private long successorOf(OwnedShard entry, List<Long> placement) {
        var live = placement.stream().filter(context::isAlive);
        long preferred = placement.getFirst();
        if (entry.shard().isShared()) {
            return live.findFirst().orElse(preferred);
        }
        if (placement.contains(context.self()) || !context.isAlive(preferred)) {
            return preferred;
        }
        return live.filter(entry.assignment().replicas()::contains).findFirst().orElse(preferred);
    }

    private boolean canMove(OwnedShard entry) {
        return entry.isSettled() && !moving.contains(entry.shard());
    }

    private boolean canTakeOver(long store, OwnedShard entry) {
        return store != context.self() && context.network().isLive(store) && protocol.hasCurrentStates(store, entry);
    }

    /** Stops the shard's actors, releases the shard, and asks the successor, unless that is 0, to take it. */
    private void handOver(Shard shard, long successor) {
        moving.add(shard);
        context.actors()
                .evict(
                        shard,
                        () -> owned.release(shard, successor, () -> {
                            moving.remove(shard);
                            context.actors().resume(shard);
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
        } else if (!protocol.moveStates(entry, placement)) {
            placement.stream()
                    .filter(each -> canTakeOver(each, entry))
                    .findFirst()
                    .ifPresent(successor -> handOver(shard, successor));
        }
    }
}
