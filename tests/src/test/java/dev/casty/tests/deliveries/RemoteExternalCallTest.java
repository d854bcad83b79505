package dev.casty.tests.deliveries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.SystemEvent;
import dev.casty.cluster.ClusterScope;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests calls to an external service through an actor on the same node or on another node. */
class RemoteExternalCallTest {
    private static HostRef host(ActorSystem node, LineRef line) {
        return node.actor(
                "host", HostRef.spec(line).scope(ClusterScope.cluster().onThisNode()));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aCallIsRetriedUntilItSucceedsWhetherItsActorIsLocalOrRemote(int node) {
        ClusterSimulation.run(1, 2, cluster -> {
            var given = new ArrayList<SystemEvent.DeadLetter>();
            cluster.node(0).events().subscribe(SystemEvent.DeadLetter.class, given::add);
            var line = cluster.node(node)
                    .actor("line", LineRef.spec().scope(ClusterScope.cluster().onThisNode()));
            var host = host(cluster.node(0), line);
            host.ask(new Host.Invite());
            cluster.advance(Duration.ofMinutes(5));
            assertThat(given).isEmpty();
            assertThat(host.ask(new Host.Look())).isEqualTo(List.of(1, 2));
        });
    }
}
