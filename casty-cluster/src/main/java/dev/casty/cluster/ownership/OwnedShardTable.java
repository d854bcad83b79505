package dev.casty.cluster.ownership;

import dev.casty.cluster.lease.LocalLease;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardPrimary;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The table of the shards that this node owns under its lease. Modified on the loop; readable from any thread. */
public final class OwnedShardTable {
    private final LocalLease lease;
    /** Sorted, so that shards are visited in a reproducible order. */
    private final Map<Shard, OwnedShard> all = new ConcurrentSkipListMap<>();
    /** The same entries, for the lookup that precedes every message and reply. */
    private final Map<Shard, OwnedShard> byShard = new ConcurrentHashMap<>();

    OwnedShardTable(LocalLease lease) {
        this.lease = lease;
    }

    public Map<Shard, OwnedShard> all() {
        return Collections.unmodifiableMap(all);
    }

    public @Nullable OwnedShard get(Shard shard) {
        return byShard.get(shard);
    }

    /** Returns the entry of this primary, or null if the shard has a different primary by now, or none. */
    public @Nullable OwnedShard get(ShardPrimary primary) {
        var shardEntry = byShard.get(primary.shard());
        return shardEntry != null && shardEntry.primary() == primary ? shardEntry : null;
    }

    public boolean contains(OwnedShard shardEntry) {
        return byShard.get(shardEntry.shard()) == shardEntry;
    }

    void put(OwnedShard shardEntry) {
        all.put(shardEntry.shard(), shardEntry);
        byShard.put(shardEntry.shard(), shardEntry);
    }

    void remove(Shard shard) {
        byShard.remove(shard);
        all.remove(shard);
    }

    public void closeAll(String reason) {
        for (var each : List.copyOf(all.values())) {
            each.primary().close(reason);
        }
    }

    // ---- queries for actors: any thread

    /**
     * Returns a token that stays the same object during this node's uninterrupted ownership of a shard, or null if the
     * node must not serve the shard now.
     */
    public @Nullable Object ownershipToken(Shard shard) {
        var shardEntry = byShard.get(shard);
        return shardEntry != null && lease.isHeld() ? shardEntry.primary().ownershipToken() : null;
    }

    /** Returns the epoch in which this node owns a shard, or 0 if it doesn't. */
    public long epoch(Shard shard) {
        var shardEntry = byShard.get(shard);
        return shardEntry == null ? 0 : shardEntry.primary().epoch();
    }

    /** Returns the primary that serves a shard's reads and writes, or null if this node doesn't own it. */
    public @Nullable ShardPrimary primary(Shard shard) {
        var shardEntry = byShard.get(shard);
        return shardEntry == null || shardEntry.primary().ownershipToken() == null ? null : shardEntry.primary();
    }

    /** Returns the ranges of the shared journal that this node currently owns. */
    public Set<Integer> ranges() {
        return lease.isHeld()
                ? all.values().stream()
                        .map(OwnedShard::primary)
                        .filter(ShardPrimary::isOpen)
                        .map(each -> each.shard().range())
                        .collect(Collectors.toUnmodifiableSet())
                : Set.of();
    }
}
