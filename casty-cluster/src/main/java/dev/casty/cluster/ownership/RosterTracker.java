package dev.casty.cluster.ownership;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.lease.RegisterClient;
import dev.casty.cluster.placement.Placement;
import dev.casty.cluster.placement.StoreProfiles;
import dev.casty.cluster.shard.Shard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the cluster-wide roster of stores, and keeps the {@link Placement} of shards on them up to date.
 *
 * <p>A node adds itself and any other new stores. The first live node on the roster removes stores that have been
 * unreachable for too long. A store whose node has returned with a different journal is removed immediately, because
 * its shards are under-replicated until then and another disk may fail.
 */
public final class RosterTracker {
    private static final int CHECKS_BETWEEN_READS = 8;
    private static final int QUIET_FACTOR = 4;
    /** The number of checks for which a new node waits to be added by another new node. */
    private static final int MAX_WAITS = 8;
    /** The number of nodes that monitor the lease of an unresponsive node. */
    private static final int WATCHERS = 8;

    private final long self;
    private final RegisterClient registers;
    private final OwnershipContext context;
    private final StoreNetwork network;
    private final ProfileRegister profiles;
    private final Map<Long, Long> unreachableSince = new HashMap<>();
    /** The roster to use while the register is empty. */
    private StorageRoster initialRoster = new StorageRoster(new TreeSet<>());

    private StorageRoster roster = initialRoster;
    private Placement placement = Placement.empty();

    private Predicate<StorageRoster> admission = _ -> true;
    private boolean hasBeenRead;
    private Set<Long> retained = Set.of();
    private boolean busy;
    /** The callbacks that wait for the next read of the roster. */
    private final List<Consumer<Boolean>> waiting = new ArrayList<>();

    private int checks;
    /** The number of consecutive checks that found a live store missing from the roster. */
    private int checksWithUnlisted;

    private int waits;
    private boolean leaving;
    private boolean left;

    RosterTracker(OwnershipContext context) {
        self = context.self();
        registers = context.registers();
        this.context = context;
        network = context.network();
        profiles = new ProfileRegister(context);
    }

    /** Uses the founders as the initial roster, so that they don't have to compete to add themselves. */
    public void bootstrapped(List<Long> stores) {
        initialRoster = new StorageRoster(new TreeSet<>(stores));
        if (roster.stores().isEmpty()) {
            adopt(initialRoster);
        }
    }

    /** Sets the condition under which this node adds itself to the roster. */
    void admitIf(Predicate<StorageRoster> condition) {
        admission = condition;
    }

    boolean hasBeenRead() {
        return hasBeenRead;
    }

    public StorageRoster roster() {
        return roster;
    }

    /** Returns whether a store is on the roster. A store that is leaving is not. */
    public boolean contains(long store) {
        return roster.stores().contains(store);
    }

    /** Returns the current placement, which is a new instance after every change. */
    public Placement placement() {
        return placement;
    }

    /** Returns the profiles of the stores on the roster, and of those that have recently left it. */
    public StoreProfiles knownProfiles() {
        return profiles.known();
    }

    /** See {@link Placement#storesOf}. */
    public List<Long> placementOf(Shard shard) {
        return placement.storesOf(shard);
    }

    /** Called periodically to read or update the roster. */
    void check() {
        if (!leaving) {
            profiles.check(roster.stores());
        }
        updatePlacement();
        if (busy) {
            return;
        }
        if (leaving) {
            change(now -> now.without(self));
        } else if (needsAdding()) {
            change(shouldWait() ? UnaryOperator.identity() : this::withNewStores);
        } else if (checks++ % checksBetweenReads() == 0 || shouldReread()) {
            change(UnaryOperator.identity());
        } else {
            removeUnreachable();
        }
    }

    private StorageRoster withNewStores(StorageRoster now) {
        return admission.test(now) ? now.with(Set.of(self)).with(network.newStores()) : now;
    }

    /**
     * When several nodes join at once, the one with the lowest ID adds them all, which avoids contention on the
     * register. That node may fail, so the wait is bounded.
     */
    private boolean shouldWait() {
        return waits++ < MAX_WAITS
                && network.newStores().stream()
                        .anyMatch(each -> each < self && !roster.stores().contains(each));
    }

    /**
     * Rereads the roster when a live store is missing from it, with exponential backoff, because some store is always
     * missing while many nodes join.
     */
    private boolean shouldReread() {
        checksWithUnlisted = roster.stores().containsAll(network.liveStores()) ? 0 : checksWithUnlisted + 1;
        return Integer.bitCount(checksWithUnlisted) == 1;
    }

    /** A node that joins or leaves shows in the membership, so a roster that matches it rarely needs a read. */
    private int checksBetweenReads() {
        var live = network.liveStores();
        boolean matches = !network.hasFounders()
                && roster.stores().contains(self)
                && roster.stores().size() == live.size() + (live.contains(self) ? 0 : 1)
                && roster.stores().containsAll(live);
        return matches ? QUIET_FACTOR * CHECKS_BETWEEN_READS : CHECKS_BETWEEN_READS;
    }

    private void removeUnreachable() {
        long now = context.loop().nanoTime();
        unreachableSince.keySet().retainAll(roster.stores());
        for (long each : roster.stores()) {
            if (context.isAlive(each) || retained.contains(each)) {
                unreachableSince.remove(each);
            } else {
                unreachableSince.putIfAbsent(each, now);
            }
        }
        boolean isFirst = roster.stores().stream()
                .filter(each -> !unreachableSince.containsKey(each))
                .findFirst()
                .filter(each -> each == self)
                .isPresent();
        unreachableSince.forEach((store, since) -> {
            boolean isOverdue = isFirst && now - since > context.settings().replaceAfterNanos();
            if (!busy && (isOverdue || (network.isReplaced(store) && watches(store)))) {
                change(roster -> roster.without(store));
            }
        });
    }

    /**
     * Keeps these unreachable stores on the roster, because they are running and would only add themselves again. Each
     * change would move shards, which the other side of the partition could claim on their way.
     */
    void retain(Set<Long> stores) {
        retained = stores;
    }

    /** Runs a callback after the roster has been read again, or the read has failed. */
    void refresh(Runnable callback) {
        tryRefresh(succeeded -> callback.run());
    }

    /** Reads the roster again, and reports whether that has succeeded. Also works after leaving. */
    public void tryRefresh(Consumer<Boolean> callback) {
        waiting.add(callback);
        if (!busy) {
            reread();
        }
    }

    private void reread() {
        busy = true;
        var callbacks = List.copyOf(waiting);
        waiting.clear();
        read(register -> {
            onOperationDone();
            callbacks.forEach(each -> each.accept(register != null));
        });
    }

    private void change(UnaryOperator<StorageRoster> update) {
        busy = true;
        read(register -> {
            var next = register == null ? roster : update.apply(roster);
            if (register == null || next.equals(roster)) {
                onOperationDone();
            } else if (roster.stores().containsAll(next.stores())) {
                write(register.version(), next);
            } else {
                add(register.version(), next);
            }
        });
    }

    /** The profiles are written first, because a store without one would switch all nodes to another placement. */
    private void add(long version, StorageRoster next) {
        profiles.record(next.stores(), succeeded -> {
            if (succeeded) {
                write(version, next);
            } else {
                onOperationDone();
            }
        });
    }

    private void read(Consumer<@Nullable Register> callback) {
        registers.read(StorageRoster.REGISTER, register -> adopt(register, callback));
    }

    private void write(long version, StorageRoster next) {
        registers.change(
                StorageRoster.REGISTER, version, next.toBytes(), result -> adopt(result, _ -> onOperationDone()));
    }

    /** Callbacks that were added during the operation need a read that starts after them. */
    private void onOperationDone() {
        busy = false;
        if (!waiting.isEmpty()) {
            reread();
        }
    }

    /** Adopts a register's roster once the profiles of its new stores are known. Reports null if that has failed. */
    private void adopt(@Nullable Register register, Consumer<@Nullable Register> callback) {
        if (register == null) {
            callback.accept(null);
            return;
        }
        var newest = register.version() == 0 ? initialRoster : StorageRoster.of(register);
        var added = new TreeSet<>(newest.stores());
        added.removeIf(each -> hasBeenRead && contains(each));
        profiles.learn(added, succeeded -> {
            if (succeeded) {
                hasBeenRead = true;
                adopt(newest);
            }
            callback.accept(succeeded ? register : null);
        });
    }

    private void adopt(StorageRoster newest) {
        left = leaving && !newest.stores().contains(self);
        roster = newest;
        updatePlacement();
    }

    private void updatePlacement() {
        placement = placement.on(roster.stores(), profiles.update(roster.stores()));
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
        var stores = roster.stores();
        return Stream.concat(stores.tailSet(store).stream(), stores.headSet(store).stream())
                .filter(each -> each != store && context.isAlive(each))
                .limit(WATCHERS)
                .anyMatch(each -> each == self);
    }

    /** Returns whether this node should be on the roster but is not yet. */
    public boolean needsAdding() {
        return !leaving && !context.hold().isHeld() && !roster.stores().contains(self);
    }

    /** Returns whether the listed nodes can serve a shard, and none of them expects this node to take part. */
    boolean canDoWithoutThisNode(Shard shard) {
        return !roster.stores().contains(self)
                && roster.stores().stream().filter(network::isLive).count()
                        >= (shard.isShared() ? 1 : shard.requiredAcks());
    }

    /** Returns whether this node has been removed from the roster after {@link #leave}. */
    boolean hasLeft() {
        return left;
    }
}
