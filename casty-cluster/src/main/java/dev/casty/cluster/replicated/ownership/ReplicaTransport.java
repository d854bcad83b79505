package dev.casty.cluster.replicated.ownership;

import dev.casty.cluster.replicated.quorum.LargeEntries;
import dev.casty.cluster.replicated.quorum.ReplicationMessage;

/** Sends messages of the replication protocol to other nodes, addressed by storage ID. Called on the loop. */
public interface ReplicaTransport extends LargeEntries {
    /** Sends a message to a store's node. It may be lost. */
    void send(long store, ReplicationMessage message);

    /** Returns whether the link to a store's node could not take a state, in addition to those being read. */
    boolean isCongested(long store, long stateBytes, long bytesBeingRead);
}
