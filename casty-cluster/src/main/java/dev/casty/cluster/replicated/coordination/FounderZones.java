package dev.casty.cluster.replicated.coordination;

import dev.casty.cluster.placement.StoreProfiles;
import dev.casty.cluster.storage.VoterConfig;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Decides which founder gives up its seat so that no zone has their majority.
 *
 * @param profiles those of the stores on the roster
 * @param isNamed whether the configuration names a store's node as a founder, which then keeps its seat
 */
record FounderZones(StoreProfiles profiles, LongPredicate isNamed) {
    /** Returns how many founders are in the zone of a store. */
    long seatsInZoneOf(long store, VoterConfig voters) {
        var zone = profiles.zoneOf(store);
        return voters.voters().stream()
                .filter(each -> profiles.zoneOf(each).equals(zone))
                .count();
    }

    /** Returns the zone that has a majority of the founders, although there are enough zones to avoid that. */
    Optional<String> dominantZone(VoterConfig voters) {
        return profiles.hasEnoughZones() ? profiles.zoneWithMajorityOf(voters.voters()) : Optional.empty();
    }

    /**
     * Returns whether a candidate should take a seat of the dominant zone. Each such move makes the seats more even, so
     * the moves come to an end.
     */
    boolean shouldMoveSeat(VoterConfig voters, long candidate) {
        long outgoing = mostRedundant(voters);
        return dominantZone(voters).equals(Optional.of(profiles.zoneOf(outgoing)))
                && !isNamed.test(outgoing)
                && seatsInZoneOf(candidate, voters) + 1 < seatsInZoneOf(outgoing, voters);
    }

    /** Returns the newest founder in the zone with the most seats, unless it is named. Without zones, the newest. */
    long mostRedundant(VoterConfig voters) {
        return voters.voters().reversed().stream()
                .filter(each -> profiles.hasEnoughZones() && !isNamed.test(each))
                .max(Comparator.comparingLong(each -> seatsInZoneOf(each, voters)))
                .orElse(voters.voters().getLast());
    }
}
