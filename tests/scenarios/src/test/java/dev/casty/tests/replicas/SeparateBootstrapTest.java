package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.JoinTimeoutException;
import dev.casty.cluster.NodeAddress;
import dev.casty.depth.FreePorts;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.patience.PatientCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/**
 * Two clusters with the same id were bootstrapped separately and have both acknowledged changes. They must not merge,
 * because changes would be lost.
 */
class SeparateBootstrapTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    /** All nodes leave together at the end, so there is no successor to wait for. */
    private static final Duration MOMENT = Duration.ofSeconds(1);

    private static List<Long> add(ClusterSimulation cluster, int node, long number) {
        TallyRef tally = cluster.node(node).actor("tally", TallyRef.spec().scope(ClusterScope.replicas(3)));
        return tally.ask(new Tally.AddAndTell(number), TIMEOUT);
    }

    @Test
    void aNodeOfTheFormerClusterIsRejectedWithInstructions() {
        ClusterSimulation.run(1, 3, cluster -> {
            cluster.join();
            assertThat(add(cluster, 3, 1)).containsExactly(1L);
            for (int node = 0; node < 4; node++) {
                cluster.kill(node);
            }
            for (int node = 0; node < 3; node++) {
                cluster.loseJournal(node);
                cluster.restart(node);
            }
            cluster.advance(TIMEOUT);
            assertThat(add(cluster, 0, 2)).as("the new cluster").containsExactly(2L);
            assertThatThrownBy(() -> cluster.restart(3))
                    .isInstanceOf(JoinTimeoutException.class)
                    .hasMessageContaining("two clusters with the same id were founded separately")
                    .hasMessageContaining("start them with empty journals");
            assertThat(cluster.node(0).members()).hasSize(3);
            cluster.loseJournal(3);
            cluster.restart(3);
            assertThat(add(cluster, 3, 3)).containsExactly(2L, 3L);
        });
    }

    @Test
    @Slow
    void runningClustersStaySeparateWhenANodeHasSeedsInBoth() {
        var nodes = new ArrayList<ClusterSystem>();
        try {
            var one = found(nodes);
            var other = found(nodes);
            assertThat(tally(one).ask(new Tally.AddAndTell(1))).containsExactly(1L);
            assertThat(tally(other).ask(new Tally.AddAndTell(2))).containsExactly(2L);
            nodes.add(ClusterSystem.start(config().seeds(one.address(), other.address())
                    .leaveTimeout(MOMENT)
                    .build()));
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> nodes.stream()
                            .map(each -> each.members().size())
                            .sorted()
                            .toList()
                            .equals(List.of(2, 2, 3, 3, 3)));
            assertThat(tally(one).ask(new Tally.AddAndTell(3))).containsExactly(1L, 3L);
            assertThat(tally(other).ask(new Tally.AddAndTell(4))).containsExactly(2L, 4L);
        } finally {
            nodes.parallelStream().forEach(ClusterSystem::close);
        }
    }

    /** Bootstraps a cluster of two founders. */
    private static ClusterSystem found(List<ClusterSystem> nodes) {
        var founders = new NodeAddress[] {
            new NodeAddress("127.0.0.1", FreePorts.reserve()), new NodeAddress("127.0.0.1", FreePorts.reserve())
        };
        for (var each : founders) {
            nodes.add(ClusterSystem.start(config().port(each.port())
                    .seeds(founders[0])
                    .founders(founders)
                    .journal(new MemoryJournal())
                    .leaveTimeout(MOMENT)
                    .build()));
        }
        var system = nodes.getLast();
        Awaitility.await()
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> tally(system).ask(new Tally.All()).isEmpty());
        return system;
    }

    /** The node with seeds in both clusters has to declare the members of one of them dead. */
    private static ClusterConfig.Builder config() {
        return PatientCluster.config().suspicionMultiplier(10);
    }

    private static TallyRef tally(ClusterSystem node) {
        return node.actor("tally", TallyRef.spec().scope(ClusterScope.replicas(2)));
    }
}
