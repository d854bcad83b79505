package dev.casty.tests.placement;

import static dev.casty.tests.patience.SimulatedClusters.assertIdle;
import static dev.casty.tests.patience.SimulatedClusters.eventually;
import static dev.casty.tests.patience.SimulatedClusters.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.SimulationInternals;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Slow
class ZonesTest {
    private static final int ZONES = 3;
    private static final int PURSES = 60;
    private static final Duration SETTLED = Duration.ofSeconds(10);

    /** The first nodes are the seeds, so the first zone starts with most of the founders, or with all. */
    private static IntUnaryOperator inBlocks(int size) {
        return node -> node * ZONES / size;
    }

    private static void run(long seed, int size, boolean namesFounders, Consumer<ClusterSimulation> test) {
        SimulationInternals.run(
                seed,
                size,
                cluster -> {
                    IntStream.range(0, size)
                            .forEach(node -> SimulationInternals.setZone(
                                    cluster, node, "zone-" + inBlocks(size).applyAsInt(node)));
                    if (!namesFounders) {
                        SimulationInternals.useSeedsAsFounders(cluster);
                    }
                },
                test);
    }

    private static List<String> reasons(ClusterSimulation cluster) {
        return Purses.reasons(cluster, IntStream.range(0, cluster.size()));
    }

    private static void settle(ClusterSimulation cluster) {
        cluster.advance(SETTLED);
        eventually(cluster, () -> assertThat(reasons(cluster)).isEmpty());
    }

    static IntStream sizes() {
        return IntStream.of(9, 99).limit(Depth.of(1, 1, 2));
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void everyActorAnswersSoonAfterAnyZoneIsLost(int size) {
        Seeds.forEach(
                size > 9 ? ZONES : Depth.of(3, 3, 60),
                seed -> run(seed, size, false, cluster -> {
                    var purses = new Purses(cluster, PURSES);
                    purses.addToEach(0);
                    settle(cluster);
                    int lost = Math.floorMod(seed, ZONES);

                    IntStream.range(0, size)
                            .filter(node -> inBlocks(size).applyAsInt(node) == lost)
                            .forEach(cluster::kill);
                    var outage = purses.addToEach(lost == 0 ? size - 1 : 0);

                    System.out.println(size + " nodes without zone " + lost + ": all actors answer after " + outage);
                    assertThat(outage).isLessThan(Duration.ofSeconds(size > 9 ? 30 : 10));
                }));
    }

    @Test
    void aZoneThatReturnsAfterItWasReplacedGetsItsReplicasAndSeatsBack() {
        Seeds.once(seed -> run(seed, 9, false, cluster -> {
            var purses = new Purses(cluster, PURSES);
            purses.addToEach(0);
            settle(cluster);
            IntStream.range(6, 9).forEach(cluster::kill);
            cluster.advance(Duration.ofMinutes(1));
            purses.addToEach(0);

            IntStream.range(6, 9).forEach(cluster::restart);
            settle(cluster);
            IntStream.range(0, 3).forEach(cluster::kill);

            assertThat(purses.addToEach(8)).isLessThan(Duration.ofSeconds(10));
        }));
    }

    @Test
    void afterZonesAreAddedTheWarningLastsUntilIdleShardsAreSpreadToo() {
        Seeds.forEach(
                Depth.of(1, 1, 20),
                seed -> SimulationInternals.run(seed, 6, SimulationInternals::useSeedsAsFounders, cluster -> {
                    var purses = new Purses(cluster, 1_000);
                    purses.addToEach(0);
                    cluster.advance(SETTLED);
                    IntStream.range(0, 6).forEach(cluster::kill);
                    for (int node = 0; node < 6; node++) {
                        SimulationInternals.setZone(cluster, node, "zone-" + node / 2);
                        cluster.restart(node);
                    }

                    cluster.await(
                            Duration.ofMinutes(1),
                            () -> reasons(cluster).stream()
                                    .anyMatch(each ->
                                            each.startsWith("warning: one zone holds a majority of the replicas")));
                    cluster.await(Duration.ofMinutes(2), () -> reasons(cluster).isEmpty());
                    IntStream.range(0, 2).forEach(cluster::kill);

                    purses.addToEach(5);
                }));
    }

    @Test
    void threeSeedsInOneZoneGiveUpTwoSeatsAndThenStayPut() {
        Seeds.once(seed -> run(seed, 3, false, cluster -> {
            new Purses(cluster, 1).addToEach(0);
            for (int node : new int[] {1, 2}) {
                SimulationInternals.setZone(cluster, node, "zone-0");
                cluster.kill(node);
                cluster.restart(node);
            }
            SimulationInternals.setZone(cluster, 3, "zone-1");
            SimulationInternals.setZone(cluster, 4, "zone-2");
            cluster.join();
            cluster.join();
            settle(cluster);
            var founders = founders(cluster);

            assertThat(founders)
                    .hasSize(3)
                    .contains(cluster.node(3).nodeId(), cluster.node(4).nodeId());
            assertIdle(cluster);
            assertThat(founders(cluster)).isEqualTo(founders);
        }));
    }

    private static List<String> founders(ClusterSimulation cluster) {
        return cluster.await(cluster.node(0).inspector().cluster()).orElseThrow().members().stream()
                .filter(each -> each.founder())
                .map(each -> each.address())
                .toList();
    }

    @Test
    void namedFoundersKeepTheirSeatsAndAreReportedUntilTheSettingIsRemoved() {
        Seeds.once(seed -> run(seed, 9, true, cluster -> {
            var purses = new Purses(cluster, PURSES);
            purses.addToEach(0);
            cluster.advance(SETTLED);

            assertThat(reasons(cluster))
                    .hasSize(9)
                    .allMatch(each -> each.startsWith("warning: the zone zone-0 has a majority of the founders"));
            assertThat(nodes(cluster)).allMatch(each -> each.health().ready());

            SimulationInternals.useSeedsAsFounders(cluster);
            for (int node = 0; node < 9; node++) {
                cluster.kill(node);
                cluster.restart(node);
                purses.addToEach(node);
            }
            settle(cluster);
        }));
    }
}
