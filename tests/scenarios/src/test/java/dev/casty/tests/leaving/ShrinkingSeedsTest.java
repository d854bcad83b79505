package dev.casty.tests.leaving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import org.junit.jupiter.api.Test;

/** Shrinks clusters of every size and replica count while nodes stall and disks are slow. No order is lost. */
class ShrinkingSeedsTest {
    private static final int SEEDS = Depth.of(1, 3, 5 * ShrinkPlan.ALL.size());

    @Test
    void onlyTheNodesThatReportAnIncompleteHandoverAreNeededAgain() {
        Seeds.forEach(SEEDS, seed -> {
            BusyCluster.run(seed, ShrinkPlan.of(seed), cluster -> {
                cluster.shrink().forEach(cluster::restart);
                cluster.checkTills();
            });
        });
    }

    @Test
    @Slow
    void aNodeThatHasClosedSafelyIsNeverNeededAgain() {
        Seeds.forEach(SEEDS, seed -> {
            BusyCluster.run(seed, ShrinkPlan.of(-seed), cluster -> {
                cluster.shrinkSafely();
                cluster.checkTills();
            });
        });
    }

    /** With this seed, the founders' disks can take little more than the lease renewals. */
    @Test
    @Slow
    void slowDisksDoNotCollapseUnderTheHandover() {
        BusyCluster.run(12, new ShrinkPlan(6, 2, 2), cluster -> {
            assertThat(cluster.shrink()).isEmpty();
            cluster.checkTills();
        });
    }
}
