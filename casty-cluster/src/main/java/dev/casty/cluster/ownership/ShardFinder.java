package dev.casty.cluster.ownership;

import dev.casty.cluster.shard.Shard;
import java.util.function.Consumer;

/** Finds a shard's owner, and claims the shard if it has none and this node is next in line. Called on the loop. */
@FunctionalInterface
public interface ShardFinder {
    void find(Shard shard, Consumer<ShardOwner> callback);
}
