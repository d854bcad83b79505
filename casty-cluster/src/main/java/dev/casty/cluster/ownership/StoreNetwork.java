package dev.casty.cluster.ownership;

import dev.casty.cluster.placement.StoreProfile;
import dev.casty.cluster.shard.Shard;
import java.util.Optional;
import java.util.Set;

/** The liveness of the other nodes and the means to message them, addressed by storage ID. Called on the loop. */
public interface StoreNetwork {
    /** Returns whether a store's node appears to be alive. */
    boolean isLive(long store);

    /** Returns whether a store is permanently gone, because its node's address now has a different journal. */
    boolean isReplaced(long store);

    /** Returns the stores of all nodes that appear to be alive. */
    Set<Long> liveStores();

    /** Returns the live stores that were not on the roster when they announced themselves. */
    Set<Long> newStores();

    StoreProfile ownProfile();

    /** Returns the profile that a store's node has announced, or empty if that node is not alive. */
    Optional<StoreProfile> profileOf(long store);

    /** Returns the name of a store's node, for log messages. */
    String nameOf(long store);

    /** Returns whether the authority consists of founders rather than an external service. */
    boolean hasFounders();

    /** Returns the name of this node, for log messages. */
    String ownName();

    /** Asks a store's node to take or rebalance a shard. The request may be lost. */
    void askToTake(long store, Shard shard);
}
