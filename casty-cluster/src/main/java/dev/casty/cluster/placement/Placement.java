package dev.casty.cluster.placement;

import dev.casty.cluster.shard.Shard;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The stores on which each shard belongs, as a function of the roster and the profiles of its stores.
 *
 * <p>If every store has a profile, the placement is <i>balanced</i>: {@link OwnerChoice} bounds each store's load, and
 * {@link HolderChoice} spreads each shard over the zones. A stored roster may list stores without a profile. Until
 * their nodes have returned or been replaced, all nodes follow the hash ring alone.
 *
 * <p>The results are computed on demand and cached, because a cluster may have no sharded actors, and an owner checks
 * hundreds of shards several times a second. Not thread-safe.
 */
public final class Placement {
    private final StoreRing ring;
    private final SortedSet<Long> stores;
    private final StoreProfiles profiles;
    private final Map<Shard, List<Long>> results = new HashMap<>();

    /** The balanced placement of each shard whose group has been placed. */
    private final Map<Shard, List<Long>> balanced = new HashMap<>();

    private Placement(StoreRing ring, SortedSet<Long> stores, StoreProfiles profiles) {
        this.ring = ring;
        this.stores = stores;
        this.profiles = profiles;
    }

    /** Returns the placement on no stores. */
    public static Placement empty() {
        return new Placement(new StoreRing(), new TreeSet<>(), StoreProfiles.NONE);
    }

    /** Returns the placement on other stores, or this instance if neither they nor their profiles differ. */
    public Placement on(Set<Long> roster, StoreProfiles known) {
        var relevant = known.filter(roster::contains);
        return roster.equals(stores) && relevant.equals(profiles)
                ? this
                : new Placement(ring, new TreeSet<>(roster), relevant);
    }

    /** Returns the profiles of the stores, as far as they have one. */
    public StoreProfiles profiles() {
        return profiles;
    }

    public boolean isBalanced() {
        return !stores.isEmpty() && profiles.byStore().size() == stores.size();
    }

    /**
     * Returns the stores that should hold a shard, with the preferred owner first. For a shard in a shared journal,
     * returns all stores in order of preference.
     */
    public List<Long> storesOf(Shard shard) {
        return results.computeIfAbsent(shard, this::place);
    }

    private List<Long> place(Shard shard) {
        if (!shard.isShared()) {
            return isBalanced() ? balanced(shard) : ring.firstOf(stores, shard, shard.replicas());
        }
        var order = new LinkedHashSet<>(isBalanced() ? balanced(shard) : List.of());
        order.addAll(ring.firstOf(stores, shard, stores.size()));
        return List.copyOf(order);
    }

    private List<Long> balanced(Shard shard) {
        if (!balanced.containsKey(shard)) {
            placeGroup(shard.group(), Math.min(shard.replicas(), stores.size()));
        }
        return balanced.getOrDefault(shard, List.of());
    }

    private void placeGroup(List<Shard> group, int count) {
        var durable = stores.stream().filter(profiles::isDurable).collect(Collectors.toCollection(TreeSet::new));
        var preferences = new Preferences(ring, durable.size() >= count ? durable : stores, group);
        var holders = HolderChoice.of(preferences, profiles, OwnerChoice.of(preferences), count);
        for (int index = 0; index < group.size(); index++) {
            balanced.put(group.get(index), holders.get(index));
        }
    }
}
