package dev.casty.tests.scale;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.telemetry.ActorInfo;
import dev.casty.telemetry.SystemListener;
import dev.casty.testkit.ClusterSimulation;
import org.junit.jupiter.api.Test;

/** Rule 18: a node that restarts with a backlog of large actors that are due doesn't have them all in memory. */
@Slow
class WakeUpBacklogTest {
    private static final int BYTES = 100_000;
    /** The actors that fit into the memory budget, each of which holds its content twice. */
    private static final int BUDGET = 40;

    private static final class Residents implements SystemListener {
        int now;
        int peak;
        int started;

        @Override
        public void actorStarted(ActorInfo actor) {
            started++;
            peak = Math.max(peak, ++now);
        }

        @Override
        public void actorStopped(ActorInfo actor, boolean passivated) {
            now--;
        }
    }

    @Test
    void withASharedJournal() {
        ClusterSimulation.runWithSharedJournal(1, 1, WakeUpBacklogTest::restartWithBacklog);
    }

    private static void restartWithBacklog(ClusterSimulation cluster) {
        int count = 4 * BUDGET;
        cluster.memoryBudget(2L * BYTES * BUDGET);
        for (int each = 0; each < count; each++) {
            ScanRef.of(cluster.node(0), each).ask(new Scan.Save(BYTES, ofMinutes(1)));
        }
        cluster.kill(0);
        cluster.advance(ofMinutes(2));
        cluster.restart(0);
        var residents = new Residents();
        cluster.node(0).listen(residents);

        cluster.advance(ofMinutes(1));

        assertThat(residents.started).isGreaterThanOrEqualTo(count);
        assertThat(residents.peak).isLessThan(BUDGET * 3 / 2);
        for (int each = 0; each < count; each += 10) {
            assertThat(ScanRef.of(cluster.node(0), each).ask(new Scan.IsReviewed()))
                    .isTrue();
        }
    }
}
