package dev.casty.cluster.replicated.ownership;

import dev.casty.cluster.ownership.RosterTracker;
import dev.casty.cluster.ownership.ShardFinder;
import dev.casty.cluster.ownership.ShardOwner;
import dev.casty.cluster.placement.Placement;
import dev.casty.cluster.replicated.quorum.ReplicaStore;
import dev.casty.cluster.shard.Shard;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Gets idle shards an owner, so that their lost replicas are replaced. Only an owner re-replicates a shard, and a shard
 * whose owner has failed would otherwise have none until its next message, while another disk could fail. Whenever the
 * placement changes, each node therefore resolves the owners of all shards that it stores, a few at a time.
 */
final class IdleShardRepair {
    private static final int BATCH_SIZE = 16;

    private final RosterTracker roster;
    private final ReplicaStore replicaStore;
    private final Deque<Shard> remaining = new ArrayDeque<>();
    private @Nullable Placement placement;
    private int resolving;

    IdleShardRepair(RosterTracker roster, ReplicaStore replicaStore) {

        this.roster = roster;
        this.replicaStore = replicaStore;
    }

    /** Returns whether a stored shard may have had no owner since the placement changed. */
    boolean isPending() {
        return roster.placement() == placement
                ? resolving > 0 || !remaining.isEmpty()
                : !replicaStore.shards().isEmpty();
    }

    /** Called periodically to resolve the next batch. */
    void check(ShardFinder finder) {
        if (roster.placement() != placement) {
            placement = roster.placement();
            remaining.clear();
            replicaStore.shards().stream()
                    .filter(each -> !each.isForSingletons())
                    .sorted()
                    .forEach(remaining::add);
        }
        for (int i = Math.min(BATCH_SIZE, remaining.size()); i > 0; i--) {
            var shard = remaining.remove();
            resolving++;
            finder.find(shard, owner -> {
                resolving--;
                if (owner instanceof ShardOwner.Unavailable) {
                    remaining.add(shard);
                }
            });
        }
    }
}
