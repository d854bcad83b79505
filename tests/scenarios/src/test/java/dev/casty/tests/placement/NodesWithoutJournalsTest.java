package dev.casty.tests.placement;

import static dev.casty.tests.patience.SimulatedClusters.eventually;
import static dev.casty.tests.patience.SimulatedClusters.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.SimulationInternals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@Slow
class NodesWithoutJournalsTest {
    private static final int PURSES = 60;
    private static final Duration SETTLED = Duration.ofSeconds(10);

    private static void joinWithoutJournals(ClusterSimulation cluster, int count) {
        for (int each = 0; each < count; each++) {
            SimulationInternals.omitJournal(cluster, cluster.size());
            cluster.join();
        }
        cluster.advance(SETTLED);
    }

    private static List<String> reasons(ClusterSimulation cluster) {
        return Purses.reasons(cluster, IntStream.range(0, cluster.size()));
    }

    private static void cutPower(ClusterSimulation cluster) {
        IntStream.range(0, cluster.size()).forEach(cluster::kill);
        IntStream.range(0, cluster.size()).forEach(cluster::restart);
    }

    @Test
    void theyForwardAndHoldNothingIfEnoughNodesHaveJournals() {
        Seeds.forEach(
                Depth.of(1, 2, 50),
                seed -> ClusterSimulation.run(seed, 3, cluster -> {
                    joinWithoutJournals(cluster, 3);
                    var purses = new Purses(cluster, PURSES);

                    purses.addToEachWithoutFailure(5);

                    assertThat(reasons(cluster)).isEmpty();
                    assertThat(nodes(cluster).subList(3, 6))
                            .map(each -> cluster.await(each.inspector().cluster())
                                    .orElseThrow()
                                    .copies())
                            .containsOnly(0L);
                    cutPower(cluster);
                    purses.addToEach(5);
                }));
    }

    @Test
    void theyServeAndWarnUntilEnoughNodesHaveJournals() {
        Seeds.forEach(
                Depth.of(1, 2, 50),
                seed -> ClusterSimulation.run(seed, 1, cluster -> {
                    joinWithoutJournals(cluster, 2);
                    assertThat(reasons(cluster)).isEmpty();
                    var purses = new Purses(cluster, PURSES);

                    purses.addToEachWithoutFailure(2);

                    assertThat(reasons(cluster))
                            .hasSize(2)
                            .allMatch(each -> each.startsWith("warning: this node has no journal"));
                    assertThat(nodes(cluster)).allMatch(each -> each.health().ready());

                    cluster.join();
                    cluster.join();
                    eventually(cluster, () -> assertThat(reasons(cluster)).isEmpty());
                    cutPower(cluster);
                    purses.addToEach(2);
                }));
    }

    @Test
    void aShutdownInAnyOrderLeavesEnoughReplicasOnDisks() {
        Seeds.forEach(
                Depth.of(2, 4, 120),
                seed -> ClusterSimulation.run(seed, 3, cluster -> {
                    joinWithoutJournals(cluster, 2);
                    var purses = new Purses(cluster, PURSES);
                    purses.addToEach(0);
                    var order = new ArrayList<>(List.of(0, 1, 2, 3, 4));
                    if (seed % 2 == 0) {
                        Collections.shuffle(order, new SplittableRandom(seed));
                    }

                    order.forEach(cluster::leave);
                    order.forEach(cluster::restart);

                    purses.addToEach(0);
                }));
    }
}
