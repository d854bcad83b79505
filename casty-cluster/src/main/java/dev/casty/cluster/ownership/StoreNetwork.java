package dev.casty.cluster.ownership;

import dev.casty.cluster.replication.Message;
import dev.casty.cluster.replication.Shard;
import java.util.Set;

/** The other nodes, by their stores. Called on the loop. */
public interface StoreNetwork {
    /** Whether the node of a store seems to live. */
    boolean isLive(long store);

    /** Whether a store will not come back: where its node was, there is one with another journal now. */
    boolean isReplaced(long store);

    /** The stores of all nodes that seem to live. */
    Set<Long> liveStores();

    /** Those of them that had yet to be added to the list of all when they said so. */
    Set<Long> newStores();

    /** How to call the node of a store in a log. */
    String nameOf(long store);

    /** Whether some of the nodes decide who owns what, and not an authority elsewhere. */
    default boolean hasFounders() {
        return true;
    }

    /** How to call this node. */
    String ownName();

    /** Sends a message to the node of a store. It may be lost. */
    void send(long store, Message message);

    /** Asks the node of a store to take a shard that nobody owns. May be lost. */
    void askToTake(long store, Shard shard);
}
