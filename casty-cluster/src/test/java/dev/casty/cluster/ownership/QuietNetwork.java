package dev.casty.cluster.ownership;

import dev.casty.cluster.replication.Message;
import dev.casty.cluster.replication.Shard;
import java.util.Set;

/** Nodes that are there, and to which nothing is to be sent. */
record QuietNetwork(Set<Long> liveStores, Set<Long> newStores) implements StoreNetwork {
    @Override
    public boolean isLive(long store) {
        return liveStores.contains(store);
    }

    @Override
    public boolean isReplaced(long store) {
        return false;
    }

    @Override
    public String nameOf(long store) {
        return "node-" + store;
    }

    @Override
    public String ownName() {
        return "this node";
    }

    @Override
    public void send(long store, Message message) {
        throw new AssertionError();
    }

    @Override
    public void askToTake(long store, Shard shard) {
        throw new AssertionError();
    }
}
