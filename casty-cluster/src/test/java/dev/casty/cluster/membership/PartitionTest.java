package dev.casty.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.MemberEvent.Kind;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests long-lasting partitions: one-way or two-way, of a few links or many. */
@Slow
class PartitionTest {
    private static final int SECONDS = Math.max(200, Depth.scaled(600));

    @Test
    void aHealedPartitionConvergesWithinSecondsWithoutNewFailures() {
        for (int nodes : List.of(2, 3, 8, 20, 60)) {
            var cluster = cluster(nodes);
            cluster.partition(range(0, nodes / 2), range(nodes / 2, nodes));
            cluster.run(SECONDS);
            long failed = cluster.count(Kind.FAILED);
            assertThat(failed).as(nodes + " nodes").isEqualTo(2L * (nodes / 2) * (nodes - nodes / 2));
            cluster.wire().heal();
            cluster.run(30);
            assertThat(cluster.agrees()).as(nodes + " nodes").isTrue();
            assertThat(cluster.count(Kind.RECOVERED)).as(nodes + " nodes").isEqualTo(failed);
            assertThat(cluster.count(Kind.FAILED)).as(nodes + " nodes").isEqualTo(failed);
        }
    }

    @Test
    void aPartitionHealsEvenIfTheSeedIsDead() {
        var cluster = cluster(7);
        cluster.kill(0);
        cluster.run(60);
        cluster.partition(range(1, 4), range(4, 7));
        cluster.run(SECONDS);
        cluster.wire().heal();
        cluster.run(60);
        assertThat(cluster.agrees()).isTrue();
    }

    @Test
    void aNodeThatCannotSendIsDeclaredDeadExactlyOnce() {
        for (int nodes : List.of(2, 3, 5, 12)) {
            var cluster = cluster(nodes);
            cluster.cut(List.of(1), without(nodes, 1));
            failsOnceAndForAll(cluster, nodes);
        }
    }

    @Test
    void aNodeThatCannotReceiveIsDeclaredDeadExactlyOnce() {
        for (int nodes : List.of(2, 3, 5, 12)) {
            var cluster = cluster(nodes);
            cluster.cut(without(nodes, 1), List.of(1));
            failsOnceAndForAll(cluster, nodes);
        }
    }

    private static void failsOnceAndForAll(SimulatedCluster cluster, int nodes) {
        cluster.run(SECONDS);
        // The others declare it dead, and it declares them dead.
        assertThat(cluster.count(Kind.FAILED)).as(nodes + " nodes").isEqualTo(2L * (nodes - 1));
        assertThat(cluster.count(Kind.RECOVERED)).as(nodes + " nodes").isZero();
    }

    @Test
    void aBrokenLinkCausesNoFailureIfAThirdNodeReachesBoth() {
        for (int nodes : List.of(3, 5, 10, 30)) {
            var cluster = cluster(nodes);
            cluster.cut(List.of(1), List.of(2));
            cluster.run(SECONDS);
            cluster.partition(List.of(1), List.of(2));
            cluster.run(SECONDS);
            assertThat(cluster.count(Kind.FAILED)).as(nodes + " nodes").isZero();
        }
    }

    @Test
    void aNodeReachableByHalfTheClusterIsNotDeclaredDead() {
        for (int nodes : List.of(5, 10, 30)) {
            var cluster = cluster(nodes);
            cluster.partition(List.of(1), range(nodes / 2, nodes));
            cluster.run(SECONDS);
            assertThat(cluster.count(Kind.FAILED)).as(nodes + " nodes").isZero();
        }
    }

    /** The only relay is hard to find, because each probe asks three random members. */
    @Test
    void theOnlyWorkingRelayIsEventuallyFound() {
        var cluster = cluster(12);
        cluster.partition(List.of(1), range(2, 12));
        cluster.run(SECONDS);
        long before = cluster.count(Kind.FAILED);
        cluster.run(4 * SECONDS);
        assertThat(before).isLessThan(10);
        assertThat(cluster.count(Kind.FAILED)).isEqualTo(before);
    }

    /**
     * If each node reaches only its two neighbors, indirect probes fail and refutations take many hops, so nodes are
     * wrongly declared dead and then recover. Each false positive lengthens the suspicion timeout.
     */
    @Test
    void repeatedFalsePositivesLengthenTheTimeout() {
        var cluster = cluster(10);
        for (int node = 0; node < 10; node++) {
            for (int hops = 2; hops < 9; hops++) {
                cluster.cut(List.of(node), List.of((node + hops) % 10));
            }
        }
        cluster.run(200);
        long early = cluster.count(Kind.FAILED);
        cluster.run(1_000);
        long before = cluster.count(Kind.FAILED);
        cluster.run(1_000);
        double late = (cluster.count(Kind.FAILED) - before) / 5.0;
        assertThat(late).isLessThan(early / 2.5);
    }

    /** To the nodes that it blocks, a rejecting firewall looks like a dead process. */
    @Test
    void aNodeThatRefusesOnlySomePeersIsNotDeclaredDead() {
        Seeds.forEach(Depth.scaled(20), seed -> {
            var cluster = SimulatedCluster.seeded(seed).startAll(5);
            cluster.wire().reject(SimulatedCluster.address(1), SimulatedCluster.address(2));
            cluster.run(600);
            assertThat(cluster.count(Kind.FAILED)).as("seed " + seed).isZero();
        });
    }

    private static SimulatedCluster cluster(int nodes) {
        return SimulatedCluster.seeded(nodes).startAll(nodes);
    }

    private static List<Integer> range(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }

    private static List<Integer> without(int nodes, int one) {
        return IntStream.range(0, nodes).filter(each -> each != one).boxed().toList();
    }
}
