package dev.casty.tests.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.testkit.ClusterSimulation;
import org.junit.jupiter.api.Test;

/** Checks that a listener's context is propagated to other nodes. */
class RemoteContextTest {
    @Test
    void theContextFollowsSendsAndAsksToAnotherNode() {
        ClusterSimulation.run(1, 2, cluster -> {
            var there = new ContextListener();
            Echo.TRAIL.set(there);
            cluster.node(1).listen(there);
            // Spawn the actor first, because otherwise the other node might create it during its lookup.
            cluster.node(1)
                    .actor("echo", EchoRef.spec().scope(ClusterScope.cluster().onThisNode()))
                    .ask(new Echo.Tell());

            var here = new ContextListener();
            cluster.node(0).listen(here);
            var echo = cluster.node(0).actor("echo", EchoRef.spec().scope(ClusterScope.cluster()));
            here.bind("start");
            // Send twice, because only the first message of a type carries the type's declaration.
            for (int i = 0; i < 2; i++) {
                echo.send(new Echo.Note());
                assertThat(echo.ask(new Echo.Tell())).isEqualTo("start>Echo.Note start>Echo.Tell");
            }
        });
    }
}
