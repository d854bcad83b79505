package dev.casty.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorStoppedException;
import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.replicas.Recovery;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** Randomized simulations in which a node is killed and immediately restarted under load. */
class RestartTest {
    private static final int SEEDS = Depth.scaled(6);
    private static final int NODES = 3;
    private static final int ACTORS = 12;

    @Test
    void aNodeThatDoesNotKnowAnActorYetDoesNotReportItAsStopped() {
        Seeds.forEach(SEEDS, seed -> {
            ClusterSimulation.run(seed, NODES, cluster -> {
                cluster.delay(Duration.ofMillis(20), Duration.ofMillis(80));
                var pollster = poll(cluster);
                for (int restart = 0; restart < 3; restart++) {
                    cluster.kill(2);
                    cluster.restart(2);
                    cluster.advance(Duration.ofSeconds(15));
                }
                assertThat(pollster.ask(new Pollster.Failures()))
                        .isNotEmpty()
                        .doesNotContain(ActorStoppedException.class.getSimpleName());
            });
        });
    }

    /**
     * Meanwhile its peers declare it dead and consider its predecessor at the same address alive. The node doesn't
     * learn of this, so it doesn't announce its journal again.
     */
    @Test
    void aNodeThatIsPausedRightAfterStartingParticipatesAfterwards() {
        Seeds.forEach(SEEDS, seed -> {
            ClusterSimulation.run(seed, NODES + 1, cluster -> {
                cluster.kill(NODES);
                cluster.restart(NODES);
                cluster.pause(NODES, true);
                cluster.advance(Duration.ofSeconds(20));
                cluster.pause(NODES, false);
                Recovery.await(cluster, NODES + 1);
            });
        });
    }

    private static PollsterRef poll(ClusterSimulation cluster) {
        var settlers = new ArrayList<SettlerRef>();
        for (int actor = 0; actor < ACTORS; actor++) {
            var name = "settler-" + actor;
            SettlerRef settler =
                    cluster.node(0).actor(name, SettlerRef.spec(name).scope(ClusterScope.cluster()));
            settler.ask(new Settler.Greet());
            settlers.add(settler);
        }
        return cluster.node(0).actor(PollsterRef.spec(settlers));
    }
}
