package dev.casty.cluster.ownership;

import dev.casty.cluster.shard.ShardPrimary;

/** The result of looking up a shard's owner. */
public sealed interface ShardOwner {
    /** This node owns the shard and accepts writes. */
    record Local(ShardPrimary primary) implements ShardOwner {}

    /** The node with this storage ID owns the shard, or should take it. */
    record Remote(long store) implements ShardOwner {}

    /** The shard has no owner, or the owner can't be determined. A retry may succeed. */
    record Unavailable(String reason) implements ShardOwner {}
}
