package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

/** Randomized simulations of singletons under all kinds of fault. */
class SingletonSeedsTest {
    private static final int SEEDS = Depth.of(1, 6, 800);
    private static final int NODES = 3;
    private static final int ROUNDS = 40;
    private static final Duration RECOVERY = Duration.ofSeconds(60);

    /**
     * Each heartbeat carries the token of a lease that was valid at the time. If two instances were ever active at
     * once, an older token would follow a newer one.
     */
    @Test
    void twoAreNeverActiveAtOnceAndOneEventuallyRuns() {
        var signs = new LongAdder();
        var owners = new LongAdder();
        long runs = Seeds.forEach(SEEDS, seed -> {
            var tokens = run(seed);
            assertThat(tokens).as("seed %d", seed).isSorted();
            signs.add(tokens.size());
            owners.add(new HashSet<>(tokens).size());
        });
        System.out.println(runs + " seeds: " + signs.sum() + " signs under " + owners.sum() + " tokens");
        Seeds.checkSample(runs, () -> assertThat(owners.sum()).isGreaterThan(2L * runs));
    }

    @Test
    void twoAreNeverActiveAtOnceWithASharedJournal() {
        Seeds.forEach(SEEDS, seed -> {
            assertThat(runWithSharedJournal(seed))
                    .as("seed %d", seed)
                    .isSorted()
                    .isNotEmpty();
        });
    }

    /** Runs a seed and returns the fencing tokens of its heartbeats, in order. */
    static List<Long> run(long seed) {
        Beacon.SIGNS.clear();
        ClusterSimulation.run(seed, NODES, SingletonSeedsTest::play);
        return tokens(seed);
    }

    /** Like {@link #run(long)}, with a shared journal. */
    static List<Long> runWithSharedJournal(long seed) {
        Beacon.SIGNS.clear();
        ClusterSimulation.runWithSharedJournal(seed, NODES, SingletonSeedsTest::play);
        return tokens(seed);
    }

    private static List<Long> tokens(long seed) {
        // Threads of the previous run may have outlived it.
        return Beacon.SIGNS.stream()
                .filter(each -> each.name().equals(nameOf(seed)))
                .map(Beacon.Sign::token)
                .toList();
    }

    private static String nameOf(long seed) {
        return "beacon-" + seed;
    }

    private static void play(ClusterSimulation cluster) {
        var random = new SplittableRandom(cluster.seed());
        var disturbances = new ClusterFaults(cluster, random);
        for (int node = 0; node < NODES; node++) {
            cluster.node(node)
                    .actor("beacon", BeaconRef.spec(nameOf(cluster.seed())).scope(ClusterScope.singleton()));
        }
        cluster.loss(0.02);
        for (int round = 0; round < ROUNDS; round++) {
            disturbances.next();
            cluster.advance(Duration.ofMillis(random.nextInt(4_000)));
        }
        disturbances.end();
        cluster.loss(0);
        cluster.advance(RECOVERY);
        int before = Beacon.SIGNS.size();
        cluster.advance(Beacon.INTERVAL.multipliedBy(10));
        assertThat(Beacon.SIGNS.subList(before, Beacon.SIGNS.size()).stream().map(Beacon.Sign::node))
                .hasSizeBetween(9, 11)
                .containsOnly(Beacon.SIGNS.getLast().node());
    }
}
