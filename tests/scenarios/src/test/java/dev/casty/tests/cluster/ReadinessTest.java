package dev.casty.tests.cluster;

import static dev.casty.tests.patience.SimulatedClusters.eventually;
import static dev.casty.tests.patience.SimulatedClusters.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Health;
import dev.casty.cluster.ClusterSystem;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node is ready if it can serve most actors, and one node's trouble doesn't make the others unready. */
class ReadinessTest {
    private static final Duration OBSERVATION = Duration.ofSeconds(45);

    @Test
    void onlyTheIsolatedNodeOfASharedJournalIsUnready() {
        ClusterSimulation.runWithSharedJournal(1, 3, cluster -> {
            awaitGood(cluster);
            cluster.advance(Duration.ofSeconds(10));
            cluster.isolate(2);
            var isolated = cluster.node(2);
            eventually(
                    cluster,
                    () -> assertThat(isolated.health().reasons().toString())
                            .contains(
                                    "can't reach",
                                    cluster.node(0).nodeId(),
                                    cluster.node(1).nodeId(),
                                    "own most actors"));

            // Longer than replaceAfter, when unreachable nodes are usually removed from the roster.
            assertThat(cluster.await(OBSERVATION, () -> isolated.health().ready() || !areReady(cluster, 0, 1)))
                    .isFalse();
            assertThat(isolated.health().live()).isTrue();
            assertThat(cluster.node(0).health().reasons()).asString().contains(isolated.nodeId());

            cluster.heal();
            awaitGood(cluster);
        });
    }

    @Test
    void aNodeThatHasNeverReachedTheOwnerIsNeverReady() {
        ClusterSimulation.runWithSharedJournal(1, 2, cluster -> {
            cluster.leave(1);
            cluster.advance(Duration.ofSeconds(5));
            cluster.isolate(1);
            cluster.restart(1);

            assertThat(cluster.await(OBSERVATION, () -> areReady(cluster, 1) || !areReady(cluster, 0)))
                    .isFalse();
            assertThat(cluster.node(1).health().reasons())
                    .asString()
                    .contains("can't reach " + cluster.node(0).nodeId());
        });
    }

    @Test
    void aNodeThatDiesIsNoReasonForTheOthers() {
        ClusterSimulation.runWithSharedJournal(1, 2, cluster -> {
            awaitGood(cluster);
            cluster.kill(1);

            assertThat(cluster.await(
                            OBSERVATION, () -> !cluster.node(0).health().equals(Health.GOOD)))
                    .isFalse();
        });
    }

    @Test
    void aFounderThatRestartsAloneIsReadyButNamesTheMissingFounders() {
        ClusterSimulation.run(1, 3, cluster -> {
            List.of(0, 1, 2).forEach(cluster::kill);
            cluster.restart(0);

            eventually(
                    cluster,
                    () -> assertThat(cluster.node(0).health().reasons())
                            .singleElement()
                            .asString()
                            .contains(
                                    "no majority of the founders",
                                    cluster.node(1).nodeId() + " ("));
            assertThat(areReady(cluster, 0)).isTrue();
            assertThat(missingReplicas(cluster.node(0))).isNaN();
        });
    }

    private static double missingReplicas(ClusterSystem node) {
        return node.figures().stream()
                .filter(each -> each.measure().name().equals("casty.cluster.copies.missing"))
                .findFirst()
                .orElseThrow()
                .value();
    }

    private static boolean areReady(ClusterSimulation cluster, Integer... nodes) {
        return List.of(nodes).stream()
                .allMatch(each -> cluster.node(each).health().ready());
    }

    private static void awaitGood(ClusterSimulation cluster) {
        eventually(
                cluster,
                () -> assertThat(nodes(cluster))
                        .extracting(ClusterSystem::health)
                        .containsOnly(Health.GOOD));
    }
}
