package dev.casty.testkit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A starting node blocks on its journal, which must not stall the simulation. */
class SlowDiskTest {
    @Test
    void aNodeRestartsOnAnEmptySlowDisk() {
        ClusterSimulation.run(1, 3, cluster -> {
            cluster.kill(2);
            cluster.loseJournal(2);
            cluster.slowDisk(2, ofMillis(5), ofMillis(40));

            cluster.restart(2);

            assertThat(cluster.await(
                            ofMinutes(2), () -> cluster.node(2).health().ready()))
                    .isTrue();
        });
    }
}
