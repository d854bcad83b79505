package dev.casty.cluster.ownership;

import dev.casty.cluster.replication.EpochOwner;
import dev.casty.cluster.replication.Shard;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The table of the shards that this node owns under its lease. Modified on the loop; readable from any thread. */
final class Holdings {
    private final OwnLease lease;
    private final Map<Shard, Holding> all = new ConcurrentSkipListMap<>();

    Holdings(OwnLease lease) {
        this.lease = lease;
    }

    Map<Shard, Holding> all() {
        return all;
    }

    @Nullable
    Holding of(Shard shard) {
        return all.get(shard);
    }

    /** Returns the entry of this primary, or null if the shard has a different primary by now, or none. */
    @Nullable
    Holding of(EpochOwner owner) {
        var holding = all.get(owner.ofShard());
        return holding != null && holding.primary == owner ? holding : null;
    }

    boolean has(Holding holding) {
        return all.get(holding.primary.ofShard()) == holding;
    }

    void put(Holding holding) {
        all.put(holding.primary.ofShard(), holding);
    }

    void closeAll(String why) {
        for (var each : List.copyOf(all.values())) {
            each.primary.close(why);
        }
    }

    // ---- queries for actors: any thread

    /**
     * Returns a token that stays the same object during this node's uninterrupted ownership of a shard, or null if the
     * node must not serve the shard now.
     */
    @Nullable
    Object ownership(Shard shard) {
        var holding = all.get(shard);
        return holding != null && lease.isHeld() ? holding.primary.ownership() : null;
    }

    /** Returns the epoch in which this node owns a shard, or 0 if it doesn't. */
    long epoch(Shard shard) {
        var holding = all.get(shard);
        return holding == null ? 0 : holding.primary.epoch();
    }

    /** Returns the primary that serves a shard's reads and writes, or null if this node doesn't own it. */
    @Nullable
    EpochOwner owner(Shard shard) {
        var holding = all.get(shard);
        return holding == null || holding.primary.ownership() == null ? null : holding.primary;
    }

    /** Returns the ranges of the shared journal that this node currently owns. */
    Set<Integer> ranges() {
        return lease.isHeld()
                ? all.values().stream()
                        .map(each -> each.primary)
                        .filter(each -> each.isOpen() && each.ofShard().isShared())
                        .map(each -> each.ofShard().range())
                        .collect(Collectors.toUnmodifiableSet())
                : Set.of();
    }
}
