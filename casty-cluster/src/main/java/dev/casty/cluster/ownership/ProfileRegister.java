package dev.casty.cluster.ownership;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.lease.RegisterClient;
import dev.casty.cluster.placement.StoreProfile;
import dev.casty.cluster.placement.StoreProfiles;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the profiles of the roster's stores in a register, so that all nodes agree on those of a store that is down.
 *
 * <p>What a live node has announced takes precedence over the register, and is written to it. The first live node on
 * the roster does the writing, and any other node does if the register stays out of date. Runs on the loop.
 */
final class ProfileRegister {
    /** The roster's own register holds nothing but storage IDs. */
    static final String NAME = StorageRoster.REGISTER + "/profiles";

    private static final int CHECKS_BETWEEN_READS = 32;

    /** The number of checks for which a node leaves an update to the first one. */
    private static final int MAX_WAITS = 8;

    private final OwnershipContext context;
    private final RegisterClient registers;
    private final StoreNetwork network;

    private StoreProfiles stored = StoreProfiles.NONE;

    /** The stored profiles, corrected by the announcements since they were read. A node may have died meanwhile. */
    private StoreProfiles latest = StoreProfiles.NONE;

    /** When this node first saw that a store with an entry is not on the roster. */
    private final Map<Long, Long> unlistedSince = new HashMap<>();

    private boolean busy;
    private int checks;
    private int waits;

    ProfileRegister(OwnershipContext context) {
        this.context = context;
        registers = context.registers();
        network = context.network();
    }

    /** Returns all known profiles, after correcting those of some stores by what their live nodes have announced. */
    StoreProfiles update(Set<Long> stores) {
        var profiles = new TreeMap<>(latest.byStore());
        for (long each : stores) {
            if (context.isAlive(each)) {
                announcedBy(each).ifPresent(profile -> profiles.put(each, profile));
            }
        }
        latest = new StoreProfiles(profiles);
        return latest;
    }

    StoreProfiles known() {
        return latest;
    }

    private Optional<StoreProfile> announcedBy(long store) {
        return store == context.self() ? Optional.of(network.ownProfile()) : network.profileOf(store);
    }

    /** Reads the register if only it can have the profile of one of these stores, and reports whether all went well. */
    void learn(Set<Long> stores, Consumer<Boolean> done) {
        if (stores.stream().allMatch(context::isAlive)) {
            done.accept(true);
        } else {
            registers.read(NAME, register -> done.accept(adopt(register)));
        }
    }

    /** Brings the entries of some stores up to date, and reports whether that has succeeded. */
    void record(Set<Long> stores, Consumer<Boolean> done) {
        registers.read(NAME, register -> {
            if (register == null) {
                done.accept(false);
                return;
            }
            adopt(register);
            var next = update(stores).filter(each -> stores.contains(each) || !isLongGone(each));
            if (next.equals(stored)) {
                done.accept(true);
            } else {
                registers.change(
                        NAME,
                        register.version(),
                        next.toBytes(),
                        result -> done.accept(adopt(result) && next.equals(stored)));
            }
        });
    }

    /** An entry is written before its store joins the roster, so it must outlast a view of the roster that lacks it. */
    private boolean isLongGone(long store) {
        var since = unlistedSince.get(store);
        return since != null
                && context.loop().nanoTime() - since > context.settings().replaceAfterNanos();
    }

    private boolean adopt(@Nullable Register register) {
        if (register != null) {
            stored = StoreProfiles.of(register.value());
            latest = stored;
        }
        return register != null;
    }

    /** Called periodically to read or update the register. */
    void check(Set<Long> roster) {
        noteUnlisted(roster);
        if (busy || roster.isEmpty()) {
            return;
        }
        waits = update(roster).equals(stored) ? 0 : waits + 1;
        boolean isDue = ++checks % CHECKS_BETWEEN_READS == 0;
        boolean mayWrite = roster.contains(context.self()) && (isFirst(roster) || waits > MAX_WAITS);
        if (mayWrite && (waits > 0 || isDue)) {
            busy = true;
            record(roster, succeeded -> busy = false);
        } else if (Integer.bitCount(waits) == 1 || (isDue && !roster.stream().allMatch(context::isAlive))) {
            busy = true;
            registers.read(NAME, register -> {
                adopt(register);
                busy = false;
            });
        }
    }

    private void noteUnlisted(Set<Long> roster) {
        unlistedSince.keySet().retainAll(stored.byStore().keySet());
        unlistedSince.keySet().removeAll(roster);
        stored.byStore().keySet().stream()
                .filter(each -> !roster.contains(each))
                .forEach(each -> unlistedSince.putIfAbsent(each, context.loop().nanoTime()));
    }

    private boolean isFirst(Set<Long> roster) {
        return roster.stream().noneMatch(each -> each < context.self() && network.isLive(each));
    }
}
