package dev.casty.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.MemberEvent.Kind;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import org.junit.jupiter.api.Test;

/** Tests graceful leaving. */
class LeaveTest {
    private static final int SEEDS = Depth.scaled(1_000);
    /** How long the process keeps running after announcing its leave, in seconds (periods). */
    private static final int LINGER = 2;

    @Test
    void aLeavingNodeIsNotDeclaredDeadDespiteMessageLoss() {
        Seeds.forEach(SEEDS, seed -> {
            int nodes = 2 + (int) (seed % 20);
            var cluster = SimulatedCluster.seeded(seed).startAll(nodes);
            cluster.wire().loss = 0.05;
            cluster.wire().refuses = seed % 2 == 0;
            cluster.node(1).leave();
            cluster.run(LINGER);
            cluster.kill(1);
            cluster.run(30);
            assertThat(cluster.count(Kind.FAILED)).as("seed " + seed).isZero();
            assertThat(cluster.count(Kind.LEFT)).as("seed " + seed).isEqualTo(nodes - 1);
        });
    }

    @Test
    void aSuspectMayLeave() {
        var cluster = SimulatedCluster.seeded(1).startAll(5);
        cluster.node(1).pause(true);
        cluster.run(4);
        cluster.node(1).resume();
        cluster.node(1).leave();
        cluster.run(60);
        assertThat(cluster.count(Kind.LEFT)).isEqualTo(4);
        assertThat(cluster.count(Kind.FAILED)).isZero();
    }

    @Test
    void aNodeThatHasLeftIsNotItsOwnMember() {
        var cluster = SimulatedCluster.seeded(1).startAll(3);
        var node = cluster.node(1);
        node.leave();
        assertThat(node.swim().members()).hasSize(2).doesNotContain(node.peer());
    }

    @Test
    void aNodeThatHasLeftDoesNotBusyLoop() {
        var cluster = SimulatedCluster.seeded(1).startAll(2);
        var node = cluster.node(1);
        node.leave();
        cluster.kill(0);
        long before = node.ticks();
        cluster.run(100);
        assertThat(node.ticks() - before).isBetween(90L, 130L);
    }
}
