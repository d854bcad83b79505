package dev.casty.tests.provided;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProvidedInClustersTest {
    private static final int NODES = 3;
    private static final Duration FAILOVER = Duration.ofMinutes(1);

    @Test
    void aMovedActorGetsTheDependenciesOfItsNewNode() {
        ClusterSimulation.run(1, NODES, cluster -> {
            for (int node = 0; node < NODES; node++) {
                var name = "bank " + node;
                cluster.provide(node, Bank.class, () -> name);
            }
            var before = till(cluster.node(0)).ask(new Till.Describe());
            till(cluster.node(0)).ask(new Till.Pay(5));
            int owner = before.charAt(before.length() - 1) - '0';

            cluster.kill(owner);
            cluster.advance(FAILOVER);

            assertThat(till(cluster.node((owner + 1) % NODES)).ask(new Till.Describe()))
                    .startsWith("Ulm paid 5 by bank ")
                    .doesNotEndWith(" " + owner);
        });
    }

    @Test
    void aNodeReportsAMissingDependency() {
        ClusterSimulation.run(
                1,
                NODES,
                cluster -> assertThatThrownBy(() -> till(cluster.node(0)).ask(new Till.Describe()))
                        .hasMessageContainingAll("Till takes", "parameter bank"));
    }

    private static TillRef till(ClusterSystem node) {
        return node.actor("till", TillRef.spec("Ulm").scope(ClusterScope.replicas(2)));
    }
}
