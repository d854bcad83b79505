package dev.casty.tests.cluster;

import static dev.casty.tests.patience.SimulatedClusters.assertIdle;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Randomized simulations in which a remote watcher is notified of termination, whatever the failure detector reports
 * meanwhile.
 */
class WatchSeedsTest {
    private static final int SEEDS = Depth.of(2, 8, 800);
    private static final int NODES = 3;
    private static final int ROUNDS = 40;

    @Test
    void everyWatcherIsEventuallyNotified() {
        Seeds.forEach(SEEDS, seed -> ClusterSimulation.run(seed, NODES, WatchSeedsTest::watch));
    }

    private static void watch(ClusterSimulation cluster) {
        var random = new SplittableRandom(cluster.seed());
        var guards = new ArrayList<GuardRef>();
        for (int node = 0; node < NODES; node++) {
            guards.add(cluster.node(node).actor(GuardRef.spec()));
        }
        var watched = new ArrayList<List<String>>();
        guards.forEach(_ -> watched.add(new ArrayList<>()));
        var actors = new ArrayList<LedgerRef>();
        for (int round = 0; round < ROUNDS; round++) {
            var name = "watched-" + round;
            int home = random.nextInt(NODES);
            int guard = random.nextInt(NODES);
            var actor = cluster.node(home).actor(name, LedgerRef.spec(name).scope(ClusterScope.cluster()));
            actors.add(actor);
            guards.get(guard).send(new Guard.Watch(actor, name));
            watched.get(guard).add(name);
            switch (random.nextInt(4)) {
                case 0 -> cluster.isolate(random.nextInt(NODES));
                case 1 -> cluster.cut(random.nextInt(NODES), random.nextInt(NODES));
                default -> cluster.heal();
            }
            cluster.advance(Duration.ofMillis(random.nextInt(8_000)));
            cluster.node(home).stop(actor);
        }
        cluster.heal();
        cluster.advance(Duration.ofSeconds(60));
        // An actor may have been unreachable when it was first stopped.
        actors.forEach(each -> cluster.node(0).stop(each));
        cluster.advance(Duration.ofSeconds(20));
        assertIdle(cluster);
        for (int node = 0; node < NODES; node++) {
            assertThat(guards.get(node).ask(new Guard.AllGone()))
                    .as("told on node %d", node)
                    .containsExactlyInAnyOrderElementsOf(watched.get(node));
        }
    }
}
