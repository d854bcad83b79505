package dev.casty.cluster.ownership;

import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardPrimary;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The steps of shard ownership that depend on where the states are stored. {@link OwnershipService} decides which node
 * owns a shard, and the protocol gives that node exclusive access to the shard's states. The defaults suit states that
 * every node can reach. Runs on the loop.
 */
public interface OwnershipProtocol {
    /** Returns whether the states are in a journal that all nodes share. */
    boolean sharesJournal();

    /** Returns the shards that this node owns. */
    ShardLifecycle shards();

    /** Returns why a shard with this assignment must not be claimed yet, although it has no live owner. */
    default Optional<String> claimObstacle(ShardAssignment current) {
        return Optional.empty();
    }

    /** Returns the assignment with which this node claims a shard. */
    ShardAssignment nextAssignment(Shard shard, ShardAssignment current);

    /** Creates the primary for an assignment to this node. It reports to {@link #shards} when it opens or closes. */
    ShardPrimary newPrimary(Shard shard, ShardAssignment assignment);

    /** Drives retries and timeouts. Called several times a second. */
    void tick();

    /** Looks up the owners of shards that need one although they get no messages. Called periodically. */
    void claimIdleShards(ShardFinder finder);

    /** Updates what is logged and reported about the stored states. Called periodically. */
    default void updateStatus(Set<Shard> unavailable) {}

    /**
     * Returns whether a shard's states must move to other stores before its owner can change, and starts to move them
     * if possible.
     */
    default boolean moveStates(OwnedShard shard, List<Long> placement) {
        return false;
    }

    /** Returns whether a store's node has the current states of a shard, so that it could take over immediately. */
    default boolean hasCurrentStates(long store, OwnedShard shard) {
        return true;
    }

    /** Returns what a leaving node must wait for, in addition to the handover of its shards. */
    default StoreDrain drain() {
        return StoreDrain.NONE;
    }
}
