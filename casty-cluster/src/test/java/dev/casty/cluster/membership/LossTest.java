package dev.casty.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.MemberEvent.Kind;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

/** Checks that moderate loss, duplication and delay never cause a live node to be declared dead. */
class LossTest {
    private static final long SEEDS = Depth.of(4, 12, 320_000);
    private static final int SECONDS = 250;

    @Test
    void fivePercentLossCausesNoFalsePositives() {
        var periods = new LongAdder();
        Seeds.forEach(SEEDS, seed -> periods.add(play(seed, 3 + (int) (seed % 48), SECONDS)));
        // Small clusters are the worst case, because few members can probe indirectly.
        Seeds.forEach(SEEDS, seed -> periods.add(play(seed, 2 + (int) (seed % 4), 4 * SECONDS)));
        System.out.printf("%,d periods of nodes with 5 %% of messages lost%n", periods.sum());
    }

    private static long play(long seed, int nodes, int seconds) {
        var cluster = SimulatedCluster.seeded(seed).startAll(nodes);
        cluster.wire().loss = 0.05;
        cluster.wire().duplication = 0.05;
        cluster.wire().maxDelay = 100 * FaultyNetwork.MILLI;
        cluster.run(seconds);
        assertThat(cluster.count(Kind.FAILED))
                .as("seed " + seed + ", " + nodes + " nodes")
                .isZero();
        return (long) nodes * seconds;
    }
}
