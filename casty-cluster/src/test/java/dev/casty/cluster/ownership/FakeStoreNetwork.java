package dev.casty.cluster.ownership;

import dev.casty.cluster.placement.StoreProfile;
import dev.casty.cluster.shard.Shard;
import java.util.Optional;
import java.util.Set;

/** A network with a fixed set of live stores. */
public record FakeStoreNetwork(Set<Long> liveStores, Set<Long> newStores) implements StoreNetwork {
    @Override
    public boolean isLive(long store) {
        return liveStores.contains(store);
    }

    @Override
    public boolean isReplaced(long store) {
        return false;
    }

    @Override
    public StoreProfile ownProfile() {
        return StoreProfile.SHARED;
    }

    @Override
    public Optional<StoreProfile> profileOf(long store) {
        return Optional.of(ownProfile());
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
    public void askToTake(long store, Shard shard) {
        throw new AssertionError();
    }

    @Override
    public boolean hasFounders() {
        return true;
    }
}
