package dev.casty.cluster.placement;

import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/**
 * The profiles of some stores, by storage ID.
 *
 * <p>The encoding lists the distinct profiles, and then each store with the index of its profile. A store takes nine
 * bytes, so a register holds about as many profiles as a roster has room for stores.
 */
public record StoreProfiles(SortedMap<Long, StoreProfile> byStore) {
    public static final StoreProfiles NONE = new StoreProfiles(new TreeMap<>());

    /** With fewer zones, no placement can keep a majority of three when either zone is lost. */
    private static final int ZONES_TO_SURVIVE_ONE = 3;

    private static final int MAX_ZONE_BYTES = 255;

    public StoreProfiles {
        byStore = Collections.unmodifiableSortedMap(new TreeMap<>(byStore));
    }

    /** Returns the profiles of the stores that pass a test. */
    public StoreProfiles filter(LongPredicate test) {
        var kept = new TreeMap<>(byStore);
        kept.keySet().removeIf(each -> !test.test(each));
        return new StoreProfiles(kept);
    }

    /** Returns a store's zone, or an empty string if it declares none or is unknown. */
    public String zoneOf(long store) {
        var profile = byStore.get(store);
        return profile == null ? "" : profile.zone();
    }

    /** Returns whether a store is known to be durable. */
    public boolean isDurable(long store) {
        var profile = byStore.get(store);
        return profile != null && profile.isDurable();
    }

    /** Returns whether the stores declare enough zones for a majority to survive the loss of one. */
    public boolean hasEnoughZones() {
        return zones().size() >= ZONES_TO_SURVIVE_ONE;
    }

    /** Returns whether these stores have no zone that the earlier ones lacked, and none of them has changed its zone. */
    public boolean hasZonesOf(StoreProfiles earlier) {
        return earlier.zones().containsAll(zones())
                && byStore.keySet().stream()
                        .filter(earlier.byStore.keySet()::contains)
                        .allMatch(each -> zoneOf(each).equals(earlier.zoneOf(each)));
    }

    private Set<String> zones() {
        return countByZone(byStore.keySet()).keySet();
    }

    /** Returns the declared zone that has more than half of some stores, if there is one. */
    public Optional<String> zoneWithMajorityOf(List<Long> stores) {
        return countByZone(stores).entrySet().stream()
                .filter(each -> 2 * each.getValue() > stores.size())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private Map<String, Long> countByZone(Collection<Long> stores) {
        return stores.stream()
                .map(this::zoneOf)
                .filter(each -> !each.isEmpty())
                .collect(Collectors.groupingBy(each -> each, Collectors.counting()));
    }

    public byte[] toBytes() {
        var out = Unpooled.buffer();
        var distinct = byStore.values().stream().distinct().toList();
        Primitives.writeVarint(out, distinct.size());
        for (var each : distinct) {
            Primitives.writeString(out, each.zone());
            out.writeBoolean(each.isDurable());
        }
        Primitives.writeVarint(out, byStore.size());
        byStore.forEach((store, profile) -> Primitives.writeVarint(out.writeLong(store), distinct.indexOf(profile)));
        return ByteBufUtil.getBytes(out);
    }

    /**
     * Reads the result of {@link #toBytes}, or the empty value of a register that has never been written. Trailing
     * bytes are ignored.
     *
     * @throws MalformedException for any other input
     */
    public static StoreProfiles of(byte[] bytes) {
        if (bytes.length == 0) {
            return NONE;
        }
        var in = Unpooled.wrappedBuffer(bytes);
        var distinct = Primitives.readList(in, Primitives.readVarint(in, bytes.length), StoreProfiles::readProfile);
        var byStore = new TreeMap<Long, StoreProfile>();
        for (int left = Primitives.readVarint(in, bytes.length); left > 0; left--) {
            byStore.put(Primitives.readLong(in), distinct.get(Primitives.readVarint(in, distinct.size() - 1)));
        }
        return new StoreProfiles(byStore);
    }

    private static StoreProfile readProfile(ByteBuf in) {
        return new StoreProfile(Primitives.readString(in, MAX_ZONE_BYTES), Primitives.readByte(in) != 0);
    }
}
