package dev.casty.tests.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Books trips while nodes crash. Each trip ends up with a place at every agency, or at none. */
@Slow
class BookingSagaTest {
    private static final int TRIPS = 6;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** The last agency sells out, so that some trips must be compensated. */
    private static final List<Integer> CAPACITIES = List.of(TRIPS, TRIPS, TRIPS - 2);

    private static List<AgencyRef> agencies(Site site) {
        var agencies = new ArrayList<AgencyRef>();
        CAPACITIES.forEach(each -> agencies.add(site.actor("agency-" + agencies.size(), AgencyRef.spec(each))));
        return agencies;
    }

    private static TripRef.Once request(Site site, String name) {
        return site.actor(name, TripRef.spec()).once("plan " + name);
    }

    @ParameterizedTest
    @EnumSource
    void aTripIsBookedEverywhereOrNowhere(Storage storage) {
        Seeds.forEach(
                storage == Storage.FILE ? Depth.of(5, 40, 2_000) : Depth.of(1, 8, 400),
                seed -> Site.run(storage, seed, site -> check(site, new SplittableRandom(seed))));
    }

    private static void check(Site site, SplittableRandom random) {
        var firstReplies = new LinkedHashMap<String, CompletableFuture<Trip.Itinerary>>();
        for (int number = 0; number < TRIPS; number++) {
            var name = "trip-" + number;
            firstReplies.put(name, request(site, name).askAsync(new Trip.Plan(name, agencies(site)), PATIENCE));
            site.advance(Duration.ofMillis(random.nextInt(40)));
            if (number % 3 == 2) {
                site.crash(random.nextInt(Site.NODES));
                site.advance(Duration.ofMillis(random.nextInt(12_000)));
            }
        }

        var booked = new HashSet<String>();
        var hotelNumbers = new ArrayList<Integer>();
        firstReplies.forEach((name, first) -> {
            var itinerary = request(site, name).ask(new Trip.Plan(name, agencies(site)), PATIENCE);
            if (first.state() == Future.State.SUCCESS) {
                assertThat(itinerary).isEqualTo(first.resultNow());
            }
            if (itinerary.isBooked()) {
                assertThat(itinerary.numbers()).hasSameSizeAs(CAPACITIES);
                booked.add(name);
            }
            itinerary.numbers().stream().limit(1).forEach(hotelNumbers::add);
        });
        site.advance(Duration.ofSeconds(30));

        assertThat(hotelNumbers).doesNotHaveDuplicates().allMatch(each -> each <= TRIPS);
        assertThat(agencies(site))
                .allSatisfy(each ->
                        assertThat(each.ask(new Agency.Bookings(), PATIENCE)).isEqualTo(booked));
    }

    @ParameterizedTest
    @EnumSource
    void withoutFaultsOnlyARefusalCancelsATrip(Storage storage) {
        Site.run(storage, 1, site -> {
            var outcomes = new ArrayList<Boolean>();
            for (int number = 0; number < TRIPS; number++) {
                var name = "trip-" + number;
                outcomes.add(request(site, name)
                        .ask(new Trip.Plan(name, agencies(site)), PATIENCE)
                        .isBooked());
            }
            assertThat(outcomes).containsExactly(true, true, true, true, false, false);
        });
    }
}
