package dev.casty.tests.placement;

import static dev.casty.tests.patience.SimulatedClusters.assertIdle;
import static dev.casty.tests.patience.SimulatedClusters.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.SimulationInternals;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Replicas must be spread over the zones at every step of a move, and not only once it is complete. */
@Slow
class ZoneLossDuringMovesTest {
    private static final int ZONES = 3;
    private static final int NODES = 6;
    private static final int PURSES = 60;
    private static final int TILLS = 20;
    private static final int SEEDS = Depth.of(2, 3, 40);
    private static final Duration JOIN_MOVES = Duration.ofSeconds(1);
    private static final Duration LEAVE_MOVES = Duration.ofMillis(150);
    private static final Duration SETTLED = Duration.ofSeconds(10);

    /** Enough for some to move within a zone with any seed. A join does that to about one purse in twenty. */
    private static final int MANY_PURSES = 400;

    private static void run(long seed, Consumer<ClusterSimulation> test) {
        SimulationInternals.run(
                seed,
                NODES,
                cluster -> {
                    IntStream.range(0, 2 * NODES)
                            .forEach(node -> SimulationInternals.setZone(cluster, node, "zone-" + node % ZONES));
                    SimulationInternals.useSeedsAsFounders(cluster);
                },
                test);
    }

    private static Purses settledPurses(ClusterSimulation cluster, int count) {
        var purses = new Purses(cluster, count);
        purses.addToEach(0);
        settle(cluster);
        return purses;
    }

    private static void settle(ClusterSimulation cluster) {
        cluster.advance(SETTLED);
        eventually(
                cluster,
                () -> assertThat(Purses.reasons(cluster, IntStream.range(0, cluster.size())))
                        .isEmpty());
    }

    private static void loseZoneWithin(Duration time, ClusterSimulation cluster, int zone) {
        cluster.advance(Duration.ofNanos(new SplittableRandom(cluster.seed()).nextLong(time.toNanos())));
        loseZone(cluster, zone);
    }

    private static void loseZone(ClusterSimulation cluster, int zone) {
        IntStream.range(0, cluster.size()).filter(node -> node % ZONES == zone).forEach(cluster::kill);
    }

    @Test
    void everyActorAnswersIfAZoneIsLostWhileANodeJoins() {
        Seeds.forEach(
                SEEDS,
                seed -> run(seed, cluster -> {
                    var purses = settledPurses(cluster, PURSES);

                    int zone = cluster.join() % ZONES;
                    loseZoneWithin(JOIN_MOVES, cluster, zone);

                    purses.addToEach((zone + 1) % ZONES);
                }));
    }

    @Test
    void everyActorAnswersIfAZoneIsLostWhileANodeLeaves() {
        Seeds.forEach(
                SEEDS,
                seed -> run(seed, cluster -> {
                    var purses = settledPurses(cluster, PURSES);
                    int leaving = Math.floorMod(seed, NODES);

                    var _ = cluster.leaveAsync(leaving);
                    loseZoneWithin(LEAVE_MOVES, cluster, leaving % ZONES);

                    purses.addToEach((leaving + 1) % ZONES);
                }));
    }

    @Test
    void aNodeThatJoinsTakesShardsFromItsOwnZoneWithoutFailingARequest() {
        Seeds.once(seed -> run(seed, cluster -> {
            var purses = settledPurses(cluster, MANY_PURSES);
            var before = purses.hosts(0);

            var joined = cluster.node(cluster.join()).nodeId();
            for (int round = 0; round < 10; round++) {
                purses.addToEachWithoutFailure(round % NODES);
                cluster.advance(Duration.ofMillis(300));
            }
            settle(cluster);

            var after = purses.hosts(0);
            assertThat(IntStream.range(0, MANY_PURSES)
                            .filter(purse -> after.get(purse).equals(joined))
                            .mapToObj(before::get))
                    .containsAnyOf(cluster.node(0).nodeId(), cluster.node(3).nodeId());
            assertIdle(cluster);
        }));
    }

    /** A singleton stays on its node, which therefore remains a replica when the placement no longer includes it. */
    @Test
    void theReplicasOfSingletonsStaySpreadWhenNodesJoin() {
        Seeds.once(seed -> run(seed, cluster -> {
            cluster.advance(SETTLED);
            addToEachTill(cluster, 0, 1);
            for (int joined = 0; joined < NODES; joined++) {
                cluster.join();
            }
            settle(cluster);

            loseZone(cluster, 0);
            cluster.advance(SETTLED);

            addToEachTill(cluster, 1, 2);
        }));
    }

    private static void addToEachTill(ClusterSimulation cluster, int node, int expected) {
        for (int number = 0; number < TILLS; number++) {
            var till = cluster.node(node).actor("till-" + number, TillRef.spec().scope(ClusterScope.singleton()));
            assertThat(cluster.await(till.askAsync().add())).isEqualTo(expected);
        }
    }
}
