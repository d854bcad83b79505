package dev.casty.tests.replicas;

import static dev.casty.tests.patience.SimulatedClusters.eventuallyAnswered;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Slow
class LargeEntriesTest {
    /** More than a message may have by default. */
    private static final int BYTES = 6 << 20;

    private static final Duration SETTLED = Duration.ofSeconds(30);

    private static ArchiveRef archive(ClusterSimulation cluster, int node, Consistency consistency) {
        return cluster.node(node)
                .actor(
                        "archive",
                        ArchiveRef.spec().scope(ClusterScope.replicas(3).consistency(consistency)));
    }

    @ParameterizedTest
    @EnumSource(Consistency.class)
    void aLargeStateOutlivesAllNodesThatStoredIt(Consistency consistency) {
        Seeds.forEach(
                Depth.of(1, 1, 20),
                seed -> ClusterSimulation.run(seed, 3, cluster -> {
                    cluster.loss(0.01);
                    cluster.duplication(0.01);
                    archive(cluster, 0, consistency).ask(new Archive.Resize(BYTES / 2), SETTLED);
                    var expected = archive(cluster, 0, consistency).ask(new Archive.Resize(BYTES * 3 / 2), SETTLED);
                    for (int old = 0; old < 3; old++) {
                        cluster.advance(SETTLED);
                        cluster.kill(old);
                        cluster.advance(SETTLED);
                        cluster.restart(old);
                        int joined = cluster.join();
                        cluster.advance(SETTLED);
                        cluster.leave(old);

                        eventuallyAnswered(
                                cluster,
                                () -> assertThat(archive(cluster, joined, consistency)
                                                .ask(new Archive.Digest()))
                                        .isEqualTo(expected));
                    }
                }));
    }

    @Test
    void aTransferMayTakeLongerThanTheWriteTimeout() {
        ClusterSimulation.run(1, 3, cluster -> {
            var archive = archive(cluster, 0, Consistency.QUORUM);
            archive.ask(new Archive.Digest());
            cluster.delay(Duration.ofMillis(150), Duration.ofMillis(150));
            var start = cluster.now();

            var written = archive.ask(new Archive.Resize(6 * BYTES), Duration.ofMinutes(2));

            assertThat(cluster.now().minus(start)).isGreaterThan(Duration.ofSeconds(10));
            assertThat(archive.ask(new Archive.Digest())).isEqualTo(written);
        });
    }
}
