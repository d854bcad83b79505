package dev.casty.cluster.directory;

import dev.casty.cluster.placement.StableHash;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * This node's table of the locations of unreplicated clustered actors, in which the newest registration of a name wins.
 * {@link Homes} decides which entries a node holds.
 *
 * <p>The tombstone of a stopped actor expires, and the order in which nodes drop it must not matter. Tombstones are
 * therefore excluded from checksums, expired ones are not accepted again, and a new name starts above every version
 * seen so far. Confined to the event loop.
 */
public final class Directory {
    /** The number of hash buckets. Two nodes compare a checksum per bucket and exchange those that differ. */
    static final int SHARES = 64;
    /** The limit of tombstones, regardless of their age. */
    static final int MAX_GONE = 100_000;

    /** The maps are rebuilt after shrinking by this factor, because they never release capacity. */
    private static final int SPARSE = 8;

    private Map<String, Registration> registrations = new HashMap<>();
    private final CommonParts common = new CommonParts();
    private final long[] sums = new long[SHARES];
    /** The checksums over bound actors only. */
    private final long[] boundSums = new long[SHARES];
    /** The tombstones and when each was recorded, oldest first. */
    private LinkedHashMap<String, Long> gone = new LinkedHashMap<>();
    /** The largest size since the maps were last rebuilt. */
    private int most;

    private long latest;
    private long forgotten;

    Optional<Registration> find(String name) {
        return Optional.ofNullable(registrations.get(name));
    }

    /** Stores a registration unless it is outdated. Returns whether it was stored. */
    boolean merge(Registration registration, long now) {
        var name = registration.name();
        var known = registrations.get(name);
        if (known == null
                ? registration.isGone() && hasForgotten(registration.version())
                : !registration.overrides(known)) {
            return false;
        }
        heardOf(registration.version());
        remove(name);
        count(registration, registration.hash());
        registrations.put(name, common.share(registration));
        if (registration.isGone()) {
            gone.put(name, now);
        }
        return true;
    }

    /** Notes a registration that other nodes hold, dropping the local entry. Returns false if that entry is newer. */
    boolean pass(Registration registration) {
        heardOf(registration.version());
        var known = registrations.get(registration.name());
        if (known != null && !registration.overrides(known)) {
            return false;
        }
        remove(registration.name());
        return true;
    }

    void remove(String name) {
        var known = registrations.remove(name);
        if (known != null) {
            count(known, -known.hash());
            gone.remove(name);
        }
    }

    private void count(Registration registration, long hash) {
        int share = shareOf(registration.name());
        sums[share] += hash;
        if (registration.encoded().bound()) {
            boundSums[share] += hash;
        }
    }

    /** Drops the tombstones that are older than the given age. */
    void forget(long nanos, long now) {
        most = Math.max(most, registrations.size());
        forgetOldest(nanos, now);
        if (registrations.size() < most / SPARSE) {
            registrations = new HashMap<>(registrations);
            gone = new LinkedHashMap<>(gone);
            most = registrations.size();
        }
    }

    private void forgetOldest(long nanos, long now) {
        for (var all = gone.entrySet().iterator(); all.hasNext(); ) {
            var oldest = all.next();
            if (gone.size() <= MAX_GONE && now - oldest.getValue() <= nanos) {
                return;
            }
            var known = registrations.remove(oldest.getKey());
            if (known != null) {
                forgotten = Math.max(forgotten, known.version());
            }
            all.remove();
        }
    }

    /** Returns whether a tombstone with this or a later version has expired. */
    boolean hasForgotten(long version) {
        return version <= forgotten;
    }

    void heardOf(long version) {
        latest = Math.max(latest, version);
    }

    /** Returns the highest version seen. */
    long latest() {
        return latest;
    }

    private static int shareOf(String name) {
        return Math.floorMod(StableHash.of(name), SHARES);
    }

    /**
     * Returns a checksum for each bucket.
     *
     * @param all whether to include actors that are not bound to a node
     */
    long[] sums(boolean all) {
        return (all ? sums : boundSums).clone();
    }

    /** Returns the registrations in the buckets whose checksums differ from the given ones. */
    List<Registration> differingFrom(long[] others, boolean all) {
        var own = all ? sums : boundSums;
        return registrations.values().stream()
                .filter(each -> all || each.encoded().bound())
                .filter(each -> own[shareOf(each.name())] != others[shareOf(each.name())])
                .toList();
    }

    List<String> names() {
        return List.copyOf(registrations.keySet());
    }

    /** Returns the number of entries, including tombstones. */
    int size() {
        return registrations.size();
    }
}
