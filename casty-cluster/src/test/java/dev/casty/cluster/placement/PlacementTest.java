package dev.casty.cluster.placement;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.HashRing;
import dev.casty.cluster.shard.Shard;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlacementTest {
    private static final int JOINS = 100;
    private static final List<Shard> SHARED = Shard.allShared();
    private static final List<Shard> REPLICATED = withReplicas(3);
    private static final StoreProfile PLAIN = new StoreProfile("", true);
    private static final StoreProfile IN_MEMORY = new StoreProfile("", false);

    private final Random random = new Random(1);
    private final SortedMap<Long, StoreProfile> stores = new TreeMap<>();

    private static List<Shard> withReplicas(int replicas) {
        return new Shard(Consistency.QUORUM, replicas, 0).group();
    }

    private List<Long> add(int count, StoreProfile profile) {
        var added = random.longs(count).boxed().toList();
        added.forEach(each -> stores.put(each, profile));
        return added;
    }

    private List<Long> add(int count, String zone) {
        return add(count, new StoreProfile(zone, true));
    }

    private Placement placement() {
        return Placement.empty().on(stores.keySet(), new StoreProfiles(stores));
    }

    private static Map<Long, Long> owned(Placement placement, List<Shard> shards) {
        return shards.stream()
                .collect(groupingBy(each -> placement.storesOf(each).getFirst(), counting()));
    }

    private static Map<Long, Long> held(Placement placement, List<Shard> shards) {
        return shards.stream()
                .flatMap(each -> placement.storesOf(each).stream())
                .collect(groupingBy(each -> each, counting()));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 10, 30, 100})
    void eachNodeOwnsBetweenHalfTheMeanAndTheMeanPlusTenPercent(int nodes) {
        add(nodes, PLAIN);
        var placement = placement();

        for (var shards : List.of(SHARED, REPLICATED)) {
            double mean = (double) shards.size() / nodes;
            assertThat(owned(placement, shards).values())
                    .hasSize(nodes)
                    .allSatisfy(
                            each -> assertThat((double) each).isBetween(Math.floor(mean / 2), 1.1 * Math.ceil(mean)));
        }
    }

    @Test
    void withMoreNodesThanShardsNoNodeOwnsTwo() {
        add(SHARED.size() + 10, PLAIN);

        assertThat(owned(placement(), SHARED)).hasSize(SHARED.size());
    }

    static IntStream sizesToJoin() {
        return IntStream.of(3, 10, 30, 100).limit(Depth.of(1, 2, 4));
    }

    /** With a shared journal's fewer shards, the bound on the load leaves almost no slack from 30 nodes on. */
    @Slow
    @ParameterizedTest
    @MethodSource("sizesToJoin")
    void onAverageAJoinMovesAboutTwiceTheIdealShareOfOwnersOrLess(int nodes) {
        add(nodes - 1, PLAIN);

        for (var shards : List.of(SHARED, REPLICATED)) {
            double overIdeal = movesPerJoin(shards) * nodes / shards.size();

            System.out.printf(
                    "%d nodes, %d shards: a join moves %.2f times the ideal%n", nodes, shards.size(), overIdeal);
            assertThat(overIdeal).isLessThanOrEqualTo(shards.equals(SHARED) && nodes >= 30 ? 2.1 : 2);
        }
    }

    /** A random node leaves after each join, so that the size stays the same. */
    private double movesPerJoin(List<Shard> shards) {
        var placement = Placement.empty();
        long moved = 0;
        for (int join = 0; join < JOINS; join++) {
            var before = placement.on(stores.keySet(), new StoreProfiles(stores));
            var owners = shards.stream()
                    .map(each -> before.storesOf(each).getFirst())
                    .toList();
            add(1, PLAIN);
            var after = before.on(stores.keySet(), new StoreProfiles(stores));
            moved += IntStream.range(0, shards.size())
                    .filter(at -> !after.storesOf(shards.get(at)).getFirst().equals(owners.get(at)))
                    .count();
            stores.remove(List.copyOf(stores.keySet()).get(random.nextInt(stores.size())));
        }
        return (double) moved / JOINS;
    }

    @Test
    void withThreeZonesEachShardHasOneReplicaInEach() {
        var large = add(6, "a");
        var medium = add(2, "b");
        var small = add(1, "c");
        var placement = placement();

        assertThat(REPLICATED)
                .allSatisfy(shard -> assertThat(placement.storesOf(shard))
                        .map(placement.profiles()::zoneOf)
                        .containsExactlyInAnyOrder("a", "b", "c"));
        var held = held(placement, REPLICATED);
        assertThat(held).containsEntry(small.getFirst(), 1024L);
        assertThat(medium).allSatisfy(each -> assertThat(held.get(each)).isLessThanOrEqualTo(512 + 51));
        assertThat(large).allSatisfy(each -> assertThat(held.get(each)).isLessThanOrEqualTo(171 + 17));
    }

    @ParameterizedTest
    @CsvSource({"10, 1", "100, 1", "9, 3", "99, 3", "20, 4"})
    void noNodeHoldsOverTenPercentMoreReplicasThanTheMean(int nodes, int zones) {
        IntStream.range(0, zones).forEach(zone -> add(nodes / zones, "zone-" + zone));

        assertThat(Collections.max(held(placement(), REPLICATED).values()))
                .isLessThanOrEqualTo((long) (1.1 * Math.ceilDiv(3 * 1024, nodes)));
    }

    @Test
    void aShardIsSpreadAsEvenlyAsTheZonesAllow() {
        Seeds.forEach(Depth.of(10, 30, 1_000), seed -> {
            random.setSeed(seed);
            stores.clear();
            var sizes = random.ints(random.nextInt(1, 6), 1, 6).toArray();
            IntStream.range(0, sizes.length).forEach(zone -> add(sizes[zone], String.valueOf(zone)));
            int replicas = random.nextInt(Shard.MIN_REPLICAS, Shard.MAX_REPLICAS + 1);
            var placement = placement();

            for (var shard : withReplicas(replicas)) {
                var chosen = placement.storesOf(shard);
                assertThat(chosen).doesNotHaveDuplicates().hasSize(Math.min(replicas, stores.size()));
                var counts = new int[sizes.length];
                chosen.forEach(
                        each -> counts[Integer.parseInt(placement.profiles().zoneOf(each))]++);
                int most = IntStream.of(counts).max().orElseThrow();
                assertThat(IntStream.range(0, sizes.length))
                        .allMatch(zone -> counts[zone] >= Math.min(sizes[zone], most - 1));
            }
        });
    }

    @Test
    void aNodeWithoutAJournalHoldsNothingIfEnoughNodesHaveOne() {
        var durable = add(3, PLAIN);
        add(3, IN_MEMORY);

        assertThat(held(placement(), REPLICATED)).containsOnlyKeys(durable);
    }

    @Test
    void withTooFewJournalsEachShardIsOnAllOfThemAndOnOtherNodes() {
        var durable = add(3, PLAIN);
        add(4, IN_MEMORY);
        var placement = placement();

        assertThat(withReplicas(5))
                .allSatisfy(shard -> assertThat(placement.storesOf(shard))
                        .doesNotHaveDuplicates()
                        .hasSize(5)
                        .containsAll(durable));
    }

    @Test
    void besideAStoreWithoutAProfileShardsFollowTheRingAlone() {
        add(5, "a");
        add(4, IN_MEMORY);
        var ring = new HashRing();
        stores.keySet().forEach(each -> ring.addNode(Long.toHexString(each)));
        var known = new StoreProfiles(stores).filter(each -> each != stores.firstKey());

        var placement = Placement.empty().on(stores.keySet(), known);

        for (var shard :
                List.of(SHARED, REPLICATED).stream().flatMap(List::stream).toList()) {
            assertThat(placement.storesOf(shard))
                    .map(Long::toHexString)
                    .isEqualTo(ring.preferenceList(shard.toString(), shard.isShared() ? stores.size() : 3));
        }
    }

    @Test
    void aSharedShardListsEveryStoreAfterItsOwner() {
        var all = add(20, StoreProfile.SHARED);
        var placement = placement();

        assertThat(SHARED)
                .allSatisfy(shard -> assertThat(placement.storesOf(shard)).containsExactlyInAnyOrderElementsOf(all));
    }

    @Test
    void theResultDependsOnNeitherEarlierRostersNorTheOrderOfLookups() {
        var leaving = add(4, "a");
        add(3, "b");
        add(2, IN_MEMORY);
        var earlier = placement();
        earlier.storesOf(REPLICATED.getFirst());
        stores.remove(leaving.getFirst());
        add(2, "c");
        var shuffled = new ArrayList<>(REPLICATED);
        shuffled.addAll(withReplicas(7));
        Collections.shuffle(shuffled, random);

        var derived = earlier.on(stores.keySet(), new StoreProfiles(stores));
        var fresh = placement();

        shuffled.reversed().forEach(fresh::storesOf);
        assertThat(shuffled)
                .allSatisfy(shard -> assertThat(derived.storesOf(shard)).isEqualTo(fresh.storesOf(shard)));
    }

    /** Nodes of different releases compute this independently, so a change needs a new protocol version. */
    @Test
    void theResultNeverChanges() {
        add(4, "a");
        add(3, "b");
        add(3, "c");
        add(1, IN_MEMORY);
        var placement = placement();

        assertThat(List.of(SHARED, REPLICATED, withReplicas(5)))
                .map(shards -> shards.stream().map(placement::storesOf).toList().hashCode())
                .containsExactly(-1625223661, -1258549538, -395798699);
    }
}
