package dev.casty.tests.replicas;

import static dev.casty.tests.patience.SimulatedClusters.eventuallyAnswered;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A replica that falls far behind is sent the newest states instead of every change, and then has them all. */
class SlowReplicaTest {
    private static final int MEGABYTE = 1024 * 1024;
    private static final int WRITES = 30;

    @ParameterizedTest
    @EnumSource(names = {"QUORUM", "ONE"})
    @Slow
    void aStalledReplicaCatchesUpWithTheChangesThatWereHeldBack(Consistency consistency) {
        ClusterSimulation.run(1, 3, cluster -> {
            var spec = TomeRef.spec("").scope(ClusterScope.replicas(3).consistency(consistency));
            cluster.node(0).actor("tome", spec).ask(new Tome.Length());
            int owner = owner(cluster);
            int slow = (owner + 1) % 3;
            var tome = cluster.node(owner).actor("tome", spec);

            cluster.delay(Duration.ofMillis(1), Duration.ofMillis(1));
            cluster.pause(slow, true);
            for (int write = 1; write <= WRITES; write++) {
                tome.send(new Tome.Write("x".repeat(MEGABYTE + write)));
                assertThat(tome.ask(new Tome.Length())).isEqualTo(MEGABYTE + write);
            }
            assertThat(cluster.node(owner).members()).hasSize(3);
            cluster.pause(slow, false);
            cluster.advance(Duration.ofSeconds(10));

            assertThat(figure(cluster, owner, "casty.cluster.replica.lag")).isZero();
            cluster.kill(owner);
            if (consistency == Consistency.ONE) {
                cluster.kill((owner + 2) % 3);
            }
            eventuallyAnswered(
                    cluster,
                    () -> assertThat(cluster.node(slow).actor("tome", spec).ask(new Tome.Length()))
                            .isEqualTo(MEGABYTE + WRITES));
        });
    }

    private static int owner(ClusterSimulation cluster) {
        return IntStream.range(0, 3)
                .filter(each ->
                        ((DefaultClusterSystem) cluster.node(each)).node().knownActors() > 0)
                .findFirst()
                .orElseThrow();
    }

    private static double figure(ClusterSimulation cluster, int node, String name) {
        return cluster.node(node).figures().stream()
                .filter(each -> each.measure().name().equals(name))
                .mapToDouble(each -> each.value())
                .sum();
    }
}
