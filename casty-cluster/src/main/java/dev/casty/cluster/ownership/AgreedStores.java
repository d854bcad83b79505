package dev.casty.cluster.ownership;

import dev.casty.cluster.HashRing;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.transport.Loop;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Maintains the cluster-wide roster of stores, and places shards on them by consistent hashing.
 *
 * <p>A node adds itself and any other new stores. The first live node on the roster removes stores that have been
 * unreachable for too long. A store whose node has returned with a different journal is removed immediately, because
 * its shards are under-replicated until then and another disk may fail.
 */
final class AgreedStores {
    private static final int CHECKS_BETWEEN_READS = 8;
    /** The number of checks for which a new node waits to be added by another new node. */
    private static final int MAX_WAITS = 8;
    /** The number of nodes that monitor the lease of an unresponsive node. */
    private static final int WATCHERS = 8;

    private final long self;
    private final Registers registers;
    private final Loop loop;
    private final OwnershipSettings settings;
    private final StoreNetwork network;
    private final StartupHold hold;
    private final Map<Long, Long> awaySince = new HashMap<>();
    /** The roster to use while the register is empty. */
    private StoreList first = new StoreList(new TreeSet<>());

    private StoreList list = first;
    /** Updated lazily, because clusters without replicated actors never need it. */
    private final HashRing ring = new HashRing();
    /** The stores that are on the ring. */
    private SortedSet<Long> placed = Collections.emptySortedSet();
    /** Caches the ring's results, because an owner checks hundreds of shards several times a second. */
    private final Map<Shard, List<Long>> placements = new HashMap<>();

    private boolean changing;
    /** The callbacks that wait for the next read of the roster. */
    private final List<Runnable> waiting = new ArrayList<>();

    private int checks;
    /** The number of consecutive checks that found a live store missing from the roster. */
    private int missing;

    private int waits;
    private boolean leaving;
    private boolean left;

    AgreedStores(
            long self,
            Registers registers,
            Loop loop,
            OwnershipSettings settings,
            StoreNetwork network,
            StartupHold hold) {
        this.hold = hold;
        this.self = self;
        this.registers = registers;
        this.loop = loop;
        this.settings = settings;
        this.network = network;
    }

    /** Uses the founders as the initial roster, so that they don't have to compete to add themselves. */
    void founded(List<Long> stores) {
        first = new StoreList(new TreeSet<>(stores));
        if (list.stores().isEmpty()) {
            learn(first);
        }
    }

    StoreList list() {
        return list;
    }

    /**
     * Returns the stores that should hold a shard, with the preferred owner first. For a shard in a shared journal,
     * returns all stores in order of preference.
     */
    List<Long> placementOf(Shard shard) {
        return placements.computeIfAbsent(shard, this::place);
    }

    private List<Long> place(Shard shard) {
        putOnRing();
        int count = shard.isShared() ? list.stores().size() : shard.replicas();
        return ring.preferenceList(shard.toString(), count).stream()
                .map(each -> Long.parseUnsignedLong(each, 16))
                .toList();
    }

    private void putOnRing() {
        var stores = list.stores();
        if (placed != stores) {
            placed.stream().filter(each -> !stores.contains(each)).forEach(each -> ring.removeNode(nameOf(each)));
            stores.forEach(each -> ring.addNode(nameOf(each)));
            placed = stores;
        }
    }

    private static String nameOf(long store) {
        return Long.toHexString(store);
    }

    /** Called periodically to read or update the roster. */
    void check() {
        if (changing) {
            return;
        }
        if (leaving) {
            change(now -> now.without(self));
        } else if (isToBeAdded()) {
            change(
                    isToWait()
                            ? UnaryOperator.identity()
                            : now -> now.with(Set.of(self)).with(network.newStores()));
        } else if (checks++ % CHECKS_BETWEEN_READS == 0 || isToBeRead()) {
            change(UnaryOperator.identity());
        } else {
            removeAway();
        }
    }

    /**
     * When several nodes join at once, the one with the lowest ID adds them all, which avoids contention on the
     * register. That node may fail, so the wait is bounded.
     */
    private boolean isToWait() {
        return waits++ < MAX_WAITS
                && network.newStores().stream()
                        .anyMatch(each -> each < self && !list.stores().contains(each));
    }

    /**
     * Rereads the roster when a live store is missing from it, with exponential backoff, because some store is always
     * missing while many nodes join.
     */
    private boolean isToBeRead() {
        missing = list.stores().containsAll(network.liveStores()) ? 0 : missing + 1;
        return Integer.bitCount(missing) == 1;
    }

    private void removeAway() {
        long now = loop.nanoTime();
        awaySince.keySet().retainAll(list.stores());
        for (long each : list.stores()) {
            if (each == self || network.isLive(each)) {
                awaySince.remove(each);
            } else {
                awaySince.putIfAbsent(each, now);
            }
        }
        boolean isFirst = list.stores().stream()
                .filter(each -> !awaySince.containsKey(each))
                .findFirst()
                .filter(each -> each == self)
                .isPresent();
        awaySince.forEach((store, since) -> {
            boolean isOverdue = isFirst && now - since > settings.replaceAfterNanos();
            if (!changing && (isOverdue || network.isReplaced(store) && watches(store))) {
                change(list -> list.without(store));
            }
        });
    }

    /** Runs a callback after the roster has been read again, or the read has failed. */
    void refresh(Runnable then) {
        waiting.add(then);
        if (!changing) {
            readAgain();
        }
    }

    private void readAgain() {
        changing = true;
        var told = List.copyOf(waiting);
        waiting.clear();
        registers.read(StoreList.REGISTER, register -> {
            if (register != null) {
                learn(register);
            }
            changed();
            told.forEach(Runnable::run);
        });
    }

    private void change(UnaryOperator<StoreList> wanted) {
        changing = true;
        registers.read(StoreList.REGISTER, register -> {
            if (register == null) {
                changed();
                return;
            }
            learn(register);
            var next = wanted.apply(list);
            if (next.equals(list)) {
                changed();
                return;
            }
            registers.change(StoreList.REGISTER, register.version(), next.toBytes(), result -> {
                if (result != null) {
                    learn(result);
                }
                changed();
            });
        });
    }

    /** Callbacks that were added during the operation need a read that starts after them. */
    private void changed() {
        changing = false;
        if (!waiting.isEmpty()) {
            readAgain();
        }
    }

    private void learn(Register register) {
        learn(register.version() == 0 ? first : StoreList.of(register));
    }

    private void learn(StoreList newest) {
        left = leaving && !newest.stores().contains(self);
        if (!newest.equals(list)) {
            list = newest;
            placements.clear();
        }
    }

    /** Marks this node as leaving. One of the next checks {@linkplain #hasLeft removes it from the roster}. */
    void leave() {
        leaving = true;
    }

    /**
     * Returns whether this node should monitor a store's lease. Only the next few live stores on the roster do so,
     * since more would only duplicate the reads.
     */
    boolean watches(long store) {
        var stores = list.stores();
        return Stream.concat(stores.tailSet(store).stream(), stores.headSet(store).stream())
                .filter(each -> each != store && (each == self || network.isLive(each)))
                .limit(WATCHERS)
                .anyMatch(each -> each == self);
    }

    /** Returns whether this node should be on the roster but is not yet. */
    boolean isToBeAdded() {
        return !leaving && !hold.isHeld() && !list.stores().contains(self);
    }

    /** Returns whether the listed nodes can serve a shard, and none of them expects this node to take part. */
    boolean canDoWithoutThisNode(Shard shard) {
        return !list.stores().contains(self)
                && list.stores().stream().filter(network::isLive).count() >= (shard.isShared() ? 1 : shard.needed());
    }

    /** Returns whether this node has been removed from the roster after {@link #leave}. */
    boolean hasLeft() {
        return left;
    }
}
