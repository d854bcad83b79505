package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Spawns and watches of a stopped actor, on nodes that still have a route to it. */
class RestartedNameTest {
    private static final int NODES = 3;
    private static final Duration SETTLE = Duration.ofSeconds(2);

    @Test
    void aWatchRightAfterASpawnReportsOnlyTheNextStop() {
        Seeds.forEach(Depth.scaled(10), seed -> {
            ClusterSimulation.run(seed, NODES, cluster -> respawn(cluster, ClusterScope.replicas(NODES)));
            ClusterSimulation.runWithSharedJournal(seed, NODES, cluster -> respawn(cluster, ClusterScope.cluster()));
        });
    }

    /** Covers each placement of the spawn and of the watcher. */
    private static void respawn(ClusterSimulation cluster, ClusterScope scope) {
        cluster.advance(Duration.ofSeconds(10));
        var spec = ShiftRef.spec().scope(scope);
        for (int round = 0; round < NODES * NODES; round++) {
            var spawning = cluster.node(round / NODES);
            var watching = cluster.node(round % NODES);
            var watcher = watching.actor(ShiftRef.spec().durable(false));
            var known = watching.actor("shift", spec);
            known.ask(new Shift.CountEnded());
            spawning.actor("shift", spec).ask(new Shift.Quit());

            var restarted = spawning.actor("shift", spec);
            watcher.ask(new Shift.Follow(known));
            cluster.advance(SETTLE);
            assertThat(watcher.ask(new Shift.CountEnded()))
                    .as("round %d", round)
                    .isZero();

            restarted.ask(new Shift.Quit());
            cluster.advance(SETTLE);
            assertThat(watcher.ask(new Shift.CountEnded()))
                    .as("round %d", round)
                    .isOne();
        }
    }
}
