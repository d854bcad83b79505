package dev.casty.cluster.ownership;

import dev.casty.cluster.quorum.ReplicationMessage;
import dev.casty.cluster.quorum.Shard;
import java.util.Set;
import java.util.function.BiConsumer;

/** A network with a fixed set of live stores. */
record FakeStoreNetwork(Set<Long> liveStores, Set<Long> newStores, BiConsumer<Long, ReplicationMessage> sender)
        implements StoreNetwork {
    /** Creates a network that fails the test if anything is sent. */
    FakeStoreNetwork(Set<Long> liveStores, Set<Long> newStores) {
        this(liveStores, newStores, (store, message) -> {
            throw new AssertionError();
        });
    }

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
    public void send(long store, ReplicationMessage message) {
        sender.accept(store, message);
    }

    @Override
    public void askToTake(long store, Shard shard) {
        throw new AssertionError();
    }
}
