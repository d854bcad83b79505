package dev.casty.cluster.membership;

import static dev.casty.cluster.membership.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.MemberEvent.Kind;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import org.junit.jupiter.api.Test;

/** Tests processes that are paused (SIGSTOP) and later resume. */
class PauseTest {
    private static final int SEEDS = Depth.scaled(300);
    /** The minimum suspicion timeout, which equals the multiplier for up to ten nodes. */
    private static final long SUSPICION = 5 * SECOND;

    /** A node that has lost its mail must first hear of the suspicion, and its refutation then spreads by gossip. */
    @Test
    void aPauseThatLeavesTimeToRefuteTheSuspicionIsTolerated() {
        Seeds.forEach(SEEDS, seed -> {
            var cluster = cluster(seed);
            pause(cluster, cluster.random().nextLong(SUSPICION - SECOND));
            cluster.run(60);
            assertThat(cluster.count(Kind.FAILED)).as("seed " + seed).isZero();
        });
    }

    @Test
    void aNodePausedForLongIsDeclaredDeadAndRecoversAutomatically() {
        Seeds.forEach(SEEDS, seed -> {
            var cluster = cluster(seed);
            int others = cluster.nodes().size() - 1;
            pause(cluster, 90 * SECOND);
            assertThat(cluster.count(Kind.FAILED)).as("seed " + seed).isEqualTo(others);
            cluster.run(15);
            assertThat(cluster.count(Kind.RECOVERED)).as("seed " + seed).isEqualTo(others);
            assertThat(cluster.agrees()).as("seed " + seed).isTrue();
        });
    }

    @Test
    void aResumedNodeDeclaresNoPeerDead() {
        Seeds.forEach(SEEDS, seed -> {
            var cluster = cluster(seed);
            pause(cluster, cluster.random().nextLong(120 * SECOND));
            cluster.run(60);
            assertThat(cluster.node(1).history().count(Kind.FAILED))
                    .as("seed " + seed)
                    .isZero();
        });
    }

    @Test
    void pausingAllNodesCausesNoFailures() {
        Seeds.forEach(SEEDS, seed -> {
            var cluster = cluster(seed);
            boolean keepsMail = cluster.random().nextBoolean();
            cluster.nodes().forEach(each -> each.pause(keepsMail));
            cluster.run(100);
            cluster.nodes().forEach(SimulatedNode::resume);
            cluster.run(60);
            assertThat(cluster.count(Kind.FAILED)).as("seed " + seed).isZero();
        });
    }

    private static SimulatedCluster cluster(long seed) {
        var cluster = SimulatedCluster.seeded(seed).startAll(2 + (int) (seed % 9));
        cluster.run(cluster.random().nextDouble(20));
        return cluster;
    }

    private static void pause(SimulatedCluster cluster, long nanos) {
        var node = cluster.node(1);
        node.pause(cluster.random().nextBoolean());
        cluster.run(nanos / (double) SECOND);
        node.resume();
    }
}
