package dev.casty.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Two nodes with one configuration that can't reach each other when they start. */
@Slow
class PartitionedStartupTest {
    private static final int SEEDS = Depth.scaled(10);

    @Test
    void theyMergeIntoOneClusterWithOneActorPerName() {
        Seeds.forEach(SEEDS, seed -> ClusterSimulation.runFromNothing(seed, 2, PartitionedStartupTest::play));
    }

    private static void play(ClusterSimulation cluster) {
        cluster.isolate(0);
        var one = cluster.start(0);
        var other = cluster.start(1);
        assertThat(cluster.await(Duration.ofMinutes(1), () -> one.isDone() && other.isDone()))
                .as("each goes on alone")
                .isTrue();
        assertThat(where(cluster.node(0))).isNotEqualTo(where(cluster.node(1)));

        cluster.heal();

        assertThat(cluster.await(
                        Duration.ofMinutes(1),
                        () -> one.join().members().size() == 2
                                && other.join().members().size() == 2))
                .as("they find each other")
                .isTrue();
        cluster.advance(Duration.ofMinutes(1));
        assertThat(where(cluster.node(0))).isEqualTo(where(cluster.node(1)));
    }

    private static String where(ClusterSystem node) {
        return node.actor("ledger", LedgerRef.spec("ledger").scope(ClusterScope.cluster()))
                .ask(new Ledger.Where());
    }
}
