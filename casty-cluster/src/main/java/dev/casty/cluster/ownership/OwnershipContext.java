package dev.casty.cluster.ownership;

import dev.casty.cluster.lease.RegisterClient;
import dev.casty.cluster.transport.Loop;

/**
 * The collaborators that the classes which manage one node's shards have in common.
 *
 * @param self this node's storage ID
 */
public record OwnershipContext(
        long self,
        RegisterClient registers,
        Loop loop,
        OwnershipSettings settings,
        StoreNetwork network,
        ShardActors actors,
        StartupHold hold) {
    /** Returns whether a store is this node's, or its node appears to be alive. */
    public boolean isAlive(long store) {
        return store == self || network.isLive(store);
    }
}
