package dev.casty.tests.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.testkit.ClusterSimulation;
import org.junit.jupiter.api.Test;

/** A listener's context goes to other nodes, too. */
class DistantContextTest {
    @Test
    void withMessagesAndAsksToAnotherNode() {
        ClusterSimulation.run(1, 2, cluster -> {
            var there = new Trail();
            Echo.TRAIL.set(there);
            cluster.node(1).listen(there);
            // Before the other node looks for it: else that one may make it.
            cluster.node(1)
                    .actor("echo", EchoRef.spec().scope(ClusterScope.cluster().onThisNode()))
                    .ask(new Echo.Tell());

            var here = new Trail();
            cluster.node(0).listen(here);
            var echo = cluster.node(0).actor("echo", EchoRef.spec().scope(ClusterScope.cluster()));
            here.begin("start");
            // Twice, because a type is told of with its first message alone.
            for (int i = 0; i < 2; i++) {
                echo.send(new Echo.Note());
                assertThat(echo.ask(new Echo.Tell())).isEqualTo("start>Echo.Note start>Echo.Tell");
            }
        });
    }
}
