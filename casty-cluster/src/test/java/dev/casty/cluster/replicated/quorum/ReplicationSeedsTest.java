package dev.casty.cluster.replicated.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.Consistency;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

/** Checks that no acknowledged write is lost and each key has one history, despite node, disk and network faults. */
class ReplicationSeedsTest {
    private static final int SEEDS = Depth.of(5, 20, 2_000);

    @Test
    void nothingAcknowledgedIsLostOnThreeNodes() {
        run(3, Consistency.QUORUM);
    }

    @Test
    void nothingAcknowledgedIsLostOnFiveNodesWhileReplicasMove() {
        run(5, Consistency.QUORUM);
    }

    @Test
    void nothingAcknowledgedIsLostOnTwoNodes() {
        run(2, Consistency.QUORUM);
    }

    @Test
    void nothingAcknowledgedByAllReplicasIsLost() {
        run(4, Consistency.ALL);
    }

    private static void run(int nodes, Consistency consistency) {
        var acknowledged = new LongAdder();
        var openings = new LongAdder();
        var deleted = new LongAdder();
        long runs = Seeds.forEach(SEEDS, seed -> {
            var world = new ReplicationSimulation(seed, nodes, consistency);
            world.reassignRandomly();
            world.run(TimeUnit.SECONDS.toNanos(3), true);
            world.repairAll();
            world.run(TimeUnit.SECONDS.toNanos(1), false);
            world.reassignRandomly();
            world.run(TimeUnit.SECONDS.toNanos(2), false);
            assertThat(world.isOpen())
                    .as("the last primary accepts writes: %s", world)
                    .isTrue();
            assertThat(world.replicasWithTombstones())
                    .as("replicas with tombstones: %s", world)
                    .isEmpty();
            acknowledged.add(world.checker.acknowledgements());
            openings.add(world.checker.openings());
            deleted.add(world.checker.deleted());
        });
        // Make sure that the runs have exercised the protocol.
        Seeds.checkSample(runs, () -> {
            assertThat(acknowledged.sum()).isGreaterThan(runs * 50L);
            assertThat(openings.sum()).isGreaterThan(runs * 3L);
            assertThat(deleted.sum()).isGreaterThan(runs * 3L);
        });
        System.out.println(nodes + " nodes, " + runs + " seeds: " + acknowledged.sum() + " acknowledged, "
                + deleted.sum() + " deleted, " + openings.sum() + " keys read by new owners");
    }
}
