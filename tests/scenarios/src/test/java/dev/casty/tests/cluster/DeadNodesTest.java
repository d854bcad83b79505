package dev.casty.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DeadNodesTest {
    private static final Duration DETECTION = Duration.ofSeconds(30);

    @Test
    void theInspectorNamesAKilledNodeUntilItReturnsButNotOneThatHasLeft() {
        ClusterSimulation.run(1, 4, cluster -> {
            var inspector = cluster.node(0).inspector();
            var before = cluster.node(0).clock().instant();

            cluster.leave(3);
            cluster.kill(2);
            cluster.advance(DETECTION);

            var killed = cluster.node(2).nodeId();
            assertThat(inspector.deadNodes()).containsOnlyKeys(killed);
            assertThat(inspector.deadNodes().get(killed))
                    .isBetween(before, cluster.node(0).clock().instant());

            cluster.restart(2);
            cluster.advance(DETECTION);
            assertThat(inspector.deadNodes()).isEmpty();
        });
    }
}
