package dev.casty.tests.leaving;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Scales clusters between one and seven nodes. Two nodes are enough to serve, and no acknowledged order is lost. */
class ScalingSeedsTest {
    private static final int MAX_SIZE = 7;
    private static final int SEEDS = Depth.of(1, 1, 200);
    private static final int STEPS = 8;

    @Test
    void everyTransitionKeepsAllOrders() {
        Seeds.forEach(Depth.of(1, 7 * 7, 7 * 7), seed -> scaleThrough(seed, 2));
    }

    @Test
    @Slow
    void everySequenceOfFourSizesKeepsAllOrders() {
        Seeds.forEach(Depth.of(1, 1, 7 * 7 * 7 * 7), seed -> scaleThrough(seed, 4));
    }

    /** The sizes are the digits of the seed in base 7, so consecutive seeds enumerate all sequences. */
    private static void scaleThrough(long seed, int sizes) {
        ScaledCluster.run(seed, sizeAt(seed, 0), cluster -> {
            for (int step = 1; step < sizes; step++) {
                cluster.scaleTo(sizeAt(seed, step));
            }
            if (cluster.size() == 1) {
                cluster.scaleTo(2);
            }
        });
    }

    @Test
    void allNodesFindTheSuccessorsOfASingleFounder() {
        ScaledCluster.run(28, 1, cluster -> {
            cluster.scaleTo(5);
            cluster.scaleTo(2);
        });
    }

    private static int sizeAt(long seed, int step) {
        return step == 0 ? 1 + Math.floorMod(seed, MAX_SIZE) : sizeAt(Math.floorDiv(seed, MAX_SIZE), step - 1);
    }

    @Test
    void fiveFoundersShrinkToTwoNodesAndGrowBack() {
        Seeds.forEach(SEEDS, seed -> {
            ScaledCluster.run(seed, 5, cluster -> {
                cluster.scaleTo(2);
                cluster.scaleTo(5);
            });
        });
    }

    @Test
    void foundersMayLeaveTogether() {
        Seeds.forEach(SEEDS, ScalingSeedsTest::shrinkToTwoAtOnce);
    }

    /** With this seed, a shard's new replica leaves before it is up to date, while orders wait for it. */
    @Test
    void waitingWritesSurviveASecondChangeOfReplicas() {
        shrinkToTwoAtOnce(920_218);
    }

    private static void shrinkToTwoAtOnce(long seed) {
        ScaledCluster.run(seed, 4 + Math.floorMod(seed, 4), cluster -> {
            cluster.leaveUnnoticed(cluster.pick(cluster.size() - 2));
            cluster.settle();
        });
    }

    @Test
    @Slow
    void foundersMayLeaveWhileTheirSeatsAreBeingFilled() {
        Seeds.forEach(SEEDS, ScalingSeedsTest::growAndShrinkAtOnce);
    }

    /** With this seed, a shard's owner picks two new replicas on nodes that have already started to leave. */
    @Test
    void leavingNodesDoNotTakeNewReplicasWithThem() {
        growAndShrinkAtOnce(85);
    }

    private static void growAndShrinkAtOnce(long seed) {
        ScaledCluster.run(seed, 5, cluster -> {
            cluster.leaveUnnoticed(List.of(4, 3));
            cluster.growTo(5);
            cluster.simulation().advance(Duration.ofMillis(cluster.random().nextInt(1_500)));
            cluster.leave(List.of(4, 3, 2), () -> {});
            cluster.settle();
        });
    }

    @Test
    @Slow
    void aNewThirdNodeRestoresFaultTolerance() {
        Seeds.forEach(SEEDS, seed -> {
            ScaledCluster.run(seed, 5, cluster -> {
                cluster.scaleTo(2);
                cluster.join();
                cluster.settle();
                cluster.kill(cluster.pick(1).getFirst());
                cluster.checkRedundantTills();
            });
        });
    }

    @Test
    @Slow
    void aClusterThatWasStoppedNodeByNodeResumesWithoutAnyOneNode() {
        Seeds.forEach(SEEDS, seed -> {
            ScaledCluster.run(seed, 3 + Math.floorMod(seed, 5), cluster -> {
                var returning = cluster.pick(cluster.size() - 1);
                cluster.scaleTo(0);
                returning.forEach(cluster::restart);
                cluster.checkTills();
            });
        });
    }

    @Test
    @Slow
    void anyTwoOfTheLastThreeNodesResumeTheCluster() {
        Seeds.forEach(SEEDS, seed -> {
            ScaledCluster.run(seed, 5, cluster -> {
                cluster.scaleTo(3);
                var returning = cluster.pick(2);
                cluster.scaleTo(0);
                returning.forEach(cluster::restart);
                cluster.checkTills();
            });
        });
    }

    @Test
    @Slow
    void noOrderIsLostWhenFaultsInterruptTheScaling() {
        Seeds.forEach(SEEDS, seed -> {
            ScaledCluster.run(seed, 3 + Math.floorMod(seed, 5), cluster -> {
                cluster.simulation().loss(0.02);
                cluster.simulation().duplication(0.02);
                for (int step = 0; step < STEPS; step++) {
                    int size = 1 + cluster.random().nextInt(MAX_SIZE);
                    if (size < cluster.size()) {
                        shrinkWithFault(cluster, size);
                    } else {
                        cluster.growTo(size);
                    }
                    cluster.simulation()
                            .advance(Duration.ofMillis(cluster.random().nextInt(3_000)));
                }
                cluster.restartAll();
                cluster.settle();
            });
        });
    }

    /** The victim may be leaving or staying. A fault may cost the majority, but only until the nodes return. */
    private static void shrinkWithFault(ScaledCluster cluster, int size) {
        int victim = cluster.pick(1).getFirst();
        cluster.leave(cluster.pick(cluster.size() - size), () -> {
            switch (cluster.random().nextInt(4)) {
                case 0 -> cluster.kill(victim);
                case 1 -> cluster.simulation().isolate(victim);
                case 2 -> cluster.simulation().fillDisk(victim, true);
                default -> {}
            }
        });
        cluster.simulation().heal();
        cluster.simulation().fillDisk(victim, false);
    }
}
