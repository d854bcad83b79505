package dev.casty.cluster.directory;

import dev.casty.runtime.storage.StableHash;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * This node's table of the locations of unsharded clustered actors, in which the newest registration of a name wins.
 * {@link HomeNodes} decides which entries a node holds.
 *
 * <p>The tombstone of a stopped actor expires, and the order in which nodes drop it must not matter. Tombstones are
 * therefore excluded from checksums, expired ones are not accepted again, and a new name starts above every version
 * seen so far. Confined to the event loop.
 */
public final class Directory {
    /** The number of hash buckets. Two nodes compare a checksum per bucket and exchange those that differ. */
    static final int BUCKETS = 64;
    /** The limit of tombstones, regardless of their age. */
    static final int MAX_TOMBSTONES = 100_000;

    /** The maps are rebuilt after shrinking by this factor, because they never release capacity. */
    private static final int SPARSE = 8;

    private Map<String, Registration> registrations = new HashMap<>();
    private final RegistrationInterner interner = new RegistrationInterner();

    /** The checksums cover only bound actors, because the other entries differ from node to node. */
    private final long[] sums = new long[BUCKETS];
    /** The tombstones and when each was recorded, oldest first. */
    private LinkedHashMap<String, Long> tombstones = new LinkedHashMap<>();
    /** The largest size since the maps were last rebuilt. */
    private int peakSize;

    private long latest;
    private long forgotten;

    Optional<Registration> find(String name) {
        return Optional.ofNullable(registrations.get(name));
    }

    /** Stores a registration unless it is outdated. Returns whether it was stored. */
    boolean merge(Registration registration, long now) {
        var known = registrations.get(registration.name());
        if (known == null
                ? registration.isGone() && hasForgotten(registration.version())
                : !registration.overrides(known)) {
            return false;
        }
        put(registration, now);
        return true;
    }

    /** Stores a registration, even if it is a tombstone that has expired before. */
    void put(Registration registration, long now) {
        var name = registration.name();
        observeVersion(registration.version());
        remove(name);
        count(registration, registration.hash());
        registrations.put(name, interner.intern(registration));
        if (registration.isGone()) {
            tombstones.put(name, now);
        }
    }

    /** Notes a registration that other nodes hold, dropping the local entry. Returns false if that entry is newer. */
    boolean observe(Registration registration) {
        observeVersion(registration.version());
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
            tombstones.remove(name);
        }
    }

    private void count(Registration registration, long hash) {
        if (registration.encoded().bound()) {
            sums[bucketOf(registration.name())] += hash;
        }
    }

    /** Drops the tombstones that are older than the given age. */
    void expireTombstones(long nanos, long now) {
        peakSize = Math.max(peakSize, registrations.size());
        forgetOldest(nanos, now);
        if (registrations.size() < peakSize / SPARSE) {
            registrations = new HashMap<>(registrations);
            tombstones = new LinkedHashMap<>(tombstones);
            peakSize = registrations.size();
        }
    }

    private void forgetOldest(long nanos, long now) {
        for (var all = tombstones.entrySet().iterator(); all.hasNext(); ) {
            var oldest = all.next();
            if (tombstones.size() <= MAX_TOMBSTONES && now - oldest.getValue() <= nanos) {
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

    void observeVersion(long version) {
        latest = Math.max(latest, version);
    }

    /** Returns the highest version seen. */
    long latest() {
        return latest;
    }

    private static int bucketOf(String name) {
        return Math.floorMod(StableHash.of(name), BUCKETS);
    }

    /** Returns a checksum for each bucket. */
    long[] sums() {
        return sums.clone();
    }

    /** Returns the bound actors in the buckets whose checksums differ from the given ones. */
    List<Registration> differingFrom(long[] others) {
        if (Arrays.equals(sums, others)) {
            return List.of(); // the usual case, which must not scan all entries on the event loop
        }
        return registrations.values().stream()
                .filter(each -> each.encoded().bound())
                .filter(each -> sums[bucketOf(each.name())] != others[bucketOf(each.name())])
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
