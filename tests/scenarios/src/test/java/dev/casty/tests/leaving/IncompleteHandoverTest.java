package dev.casty.tests.leaving;

import static dev.casty.tests.patience.SimulatedClusters.eventually;
import static dev.casty.tests.patience.SimulatedClusters.eventuallyAnswered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.IncompleteHandoverException;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A node that can't leave safely reports it, and the remaining nodes name what they lack. */
class IncompleteHandoverTest {
    private static final int TILLS = 12;

    @Test
    void closeSafelyKeepsANodeInServiceIfTooFewWouldRemain() {
        ClusterSimulation.run(1, 3, cluster -> {
            order(cluster, 0);
            cluster.node(2).closeSafely();

            assertThatThrownBy(cluster.node(1)::closeSafely)
                    .isInstanceOf(IncompleteHandoverException.class)
                    .hasMessageContainingAll(
                            "keeps running", "2 of the founders", "need 2 nodes, but only 1", "Start another node");
            assertThat(cluster.node(1).health().ready()).isTrue();
            assertOrders(cluster, 1);
        });
    }

    @Test
    void closeSafelyCanBeRetriedWhenTheOtherNodesRespondAgain() {
        ClusterSimulation.run(1, 3, cluster -> {
            order(cluster, 0);
            cluster.isolate(2);

            assertThatThrownBy(cluster.node(2)::closeSafely)
                    .isInstanceOf(IncompleteHandoverException.class)
                    .hasMessageContainingAll("can't leave safely yet", "shards may still need this node's copies");
            assertThat(cluster.node(2).health().live()).isTrue();
            assertThat(cluster.node(2).health().ready()).isFalse();

            cluster.heal();
            cluster.node(2).closeSafely();
            assertThat(cluster.node(2).health().live()).isFalse();
            assertOrders(cluster, 0);
        });
    }

    @Test
    void aLeavingNodeDoesNotMistakeStalledNodesForAnEmptyCluster() {
        ClusterSimulation.run(1, 5, cluster -> {
            order(cluster, 0);
            cluster.leave(4);
            List.of(0, 1, 2).forEach(each -> cluster.pause(each, true));
            eventually(cluster, () -> assertThat(cluster.node(3).members()).hasSize(1));

            var departure = cluster.leaveAsync(3);
            cluster.advance(Duration.ofSeconds(2));
            List.of(0, 1, 2).forEach(each -> cluster.pause(each, false));
            cluster.await(departure);
            cluster.leave(2);

            assertOrders(cluster, 0);
        });
    }

    @Test
    void theLastNodeDoesNotWaitForNodesThatHaveStopped() {
        ClusterSimulation.run(1, 3, cluster -> {
            order(cluster, 0);
            cluster.kill(1);
            cluster.kill(2);
            eventually(cluster, () -> assertThat(cluster.node(0).members()).hasSize(1));

            var before = cluster.now();
            cluster.leave(0);
            assertThat(cluster.now().minus(before)).isLessThan(Duration.ofSeconds(6));
        });
    }

    @Test
    void bothSidesNameTheCurrentFoundersWhenTheMajorityIsLost() {
        ClusterSimulation.run(1, 3, cluster -> {
            order(cluster, 0);
            int successor = cluster.join();
            eventually(
                    cluster,
                    () -> assertThat(cluster.node(successor).health().ready()).isTrue());
            List.of(2, 1, successor).forEach(cluster::leave);

            assertThat(reasons(cluster, successor)).contains("remains a founder", "Keep its journal");
            eventually(
                    cluster,
                    () -> assertThat(reasons(cluster, 0))
                            .contains(
                                    "no majority of the founders",
                                    cluster.node(successor).nodeId() + " (")
                            .doesNotContain(cluster.node(2).nodeId()));
        });
    }

    @Test
    void healthNamesTheNodesWhoseReplicasAreMissingUntilTheyReturn() {
        ClusterSimulation.run(1, 5, cluster -> {
            IntStream.range(0, 40).forEach(each -> till(cluster, 0, each).ask(new Till.Order(1)));
            cluster.kill(3);
            cluster.kill(4);
            eventually(cluster, () -> assertThat(cluster.node(0).members()).hasSize(3));
            IntStream.range(0, 40).forEach(each -> {
                var _ = till(cluster, 0, each).askAsync(new Till.Taken());
            });

            eventually(
                    cluster,
                    () -> assertThat(reasons(cluster, 0) + reasons(cluster, 1) + reasons(cluster, 2))
                            .contains(
                                    "shards don't answer",
                                    cluster.node(3).nodeId(),
                                    cluster.node(4).nodeId()));
            assertThat(List.of(0, 1, 2))
                    .allMatch(each -> cluster.node(each).health().ready());

            cluster.restart(3);
            cluster.restart(4);
            eventually(
                    cluster,
                    () -> assertThat(List.of(0, 1, 2))
                            .allMatch(each ->
                                    cluster.node(each).health().reasons().isEmpty()));
        });
    }

    private static String reasons(ClusterSimulation cluster, int node) {
        return cluster.node(node).health().reasons().toString();
    }

    private static void order(ClusterSimulation cluster, int node) {
        IntStream.range(0, TILLS).forEach(each -> till(cluster, node, each).ask(new Till.Order(1)));
    }

    private static void assertOrders(ClusterSimulation cluster, int node) {
        for (int number = 0; number < TILLS; number++) {
            var till = till(cluster, node, number);
            eventuallyAnswered(cluster, () -> till.ask(new Till.Order(2)));
            assertThat(till.ask(new Till.Taken())).startsWith(1L, 2L);
        }
    }

    private static TillRef till(ClusterSimulation cluster, int node, int number) {
        return cluster.node(node).actor("till-" + number, TillRef.spec().scope(ClusterScope.replicas(2)));
    }
}
