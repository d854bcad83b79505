package dev.casty.cluster.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Chooses the stores that hold each shard of a group besides its owner, one at a time. The rules, in order of priority:
 *
 * <ol>
 *   <li>A durable store comes before one that keeps its states in memory.
 *   <li>The next store is in a zone that has the fewest holders of the shard.
 *   <li>No store exceeds the {@linkplain ZoneShares fair share of its zone} by more than 10%.
 *   <li>The shard's order of preference decides.
 * </ol>
 */
final class HolderChoice {
    private final Preferences preferences;
    private final StoreProfiles profiles;
    private final List<Long> durable;
    private final Map<String, Integer> zoneSizes = new HashMap<>();
    private final Map<String, Integer> shares;
    private final List<List<Long>> holders = new ArrayList<>();
    private final Loads loads = new Loads();

    private HolderChoice(Preferences preferences, StoreProfiles profiles, int count) {
        this.preferences = preferences;
        this.profiles = profiles;
        durable = preferences.stores().stream().filter(profiles::isDurable).toList();
        preferences.stores().forEach(each -> zoneSizes.merge(profiles.zoneOf(each), 1, Integer::sum));
        shares = ZoneShares.of(zoneSizes, preferences.shardCount(), count);
    }

    /** Returns {@code count} stores for each shard, starting with its owner. There must be that many stores. */
    static List<List<Long>> of(Preferences preferences, StoreProfiles profiles, long[] owners, int count) {
        var choice = new HolderChoice(preferences, profiles, count);
        for (int shard = 0; shard < owners.length; shard++) {
            choice.holders.add(new ArrayList<>());
            choice.add(shard, owners[shard]);
        }
        for (int chosen = 1; chosen < count; chosen++) {
            choice.addOneToEach();
        }
        return choice.holders.stream().map(List::copyOf).toList();
    }

    private void addOneToEach() {
        var leftOver = preferences.offerByRank((shard, store) -> {
            boolean fits = hasRoom(store) && isEligible(holders.get(shard), store);
            if (fits) {
                add(shard, store);
            }
            return fits;
        });
        leftOver.forEach(shard -> add(shard, leastLoadedFor(shard)));
    }

    private boolean hasRoom(long store) {
        return loads.of(store) < Loads.limitFor(shares.getOrDefault(profiles.zoneOf(store), 0));
    }

    private long leastLoadedFor(int shard) {
        return IntStream.range(0, preferences.stores().size())
                .mapToObj(rank -> preferences.at(shard, rank))
                .filter(each -> isEligible(holders.get(shard), each))
                .min(Comparator.comparingInt(loads::of))
                .orElseThrow();
    }

    private boolean isEligible(List<Long> chosen, long store) {
        if (chosen.contains(store)) {
            return false;
        }
        if (durable.size() < preferences.stores().size() && !chosen.containsAll(durable)) {
            return profiles.isDurable(store); // There are so few that each shard needs all of them.
        }
        return zoneSizes.size() == 1 || countIn(profiles.zoneOf(store), chosen) == fewestInAnOpenZone(chosen);
    }

    /** A zone is open while it has a store that isn't chosen. */
    private int fewestInAnOpenZone(List<Long> chosen) {
        int fewest = Integer.MAX_VALUE;
        for (var zone : zoneSizes.entrySet()) {
            int count = countIn(zone.getKey(), chosen);
            if (count < zone.getValue()) {
                fewest = Math.min(fewest, count);
            }
            if (fewest == 0) {
                break;
            }
        }
        return fewest;
    }

    private int countIn(String zone, List<Long> chosen) {
        int count = 0;
        for (long each : chosen) {
            count += profiles.zoneOf(each).equals(zone) ? 1 : 0;
        }
        return count;
    }

    private void add(int shard, long store) {
        holders.get(shard).add(store);
        loads.add(store);
    }
}
