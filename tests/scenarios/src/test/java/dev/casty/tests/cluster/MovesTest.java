package dev.casty.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Randomized simulations that count how often a single fault moves an actor. */
class MovesTest {
    private static final int SEEDS = Depth.scaled(15);
    private static final int NODES = 3;
    private static final int ACTORS = 6;

    @Test
    void aPartitionThatHealsMovesAnActorAtMostOnce() {
        Seeds.forEach(SEEDS, seed -> {
            Settler.BEGUN.clear();
            ClusterSimulation.run(seed, NODES, MovesTest::partitionAndHeal);
            assertThat(Settler.BEGUN.values())
                    .as("seed " + seed)
                    .hasSize(ACTORS)
                    .allMatch(begun -> begun <= 2);
        });
    }

    @Test
    void aDuplicateCreatedDuringAPartitionIsDiscardedCompletely() {
        Seeds.forEach(SEEDS, seed -> ClusterSimulation.run(seed, 2, MovesTest::createDuplicate));
    }

    private static void createDuplicate(ClusterSimulation cluster) {
        cluster.isolate(1);
        cluster.advance(Duration.ofSeconds(20));
        for (int node = 0; node < 2; node++) {
            ledger(cluster.node(node)).ask(new Ledger.Note("before", node));
        }
        cluster.heal();
        cluster.advance(Duration.ofSeconds(20));

        int host = ledger(cluster.node(0))
                        .ask(new Ledger.Where())
                        .equals(cluster.node(0).nodeId())
                ? 0
                : 1;
        var other = cluster.node(1 - host);
        assertThat(ledger(other).ask(new Ledger.Notes("before"))).containsExactly((long) host);
        cluster.kill(host);
        cluster.advance(Duration.ofSeconds(20));
        assertThat(ledger(other).ask(new Ledger.Notes("before")))
                .as("of one that begins anew")
                .isEmpty();
    }

    private static LedgerRef ledger(ClusterSystem node) {
        return node.actor("ledger", LedgerRef.spec("ledger").scope(ClusterScope.cluster()));
    }

    private static void partitionAndHeal(ClusterSimulation cluster) {
        var random = new SplittableRandom(cluster.seed());
        cluster.delay(Duration.ofMillis(1), Duration.ofMillis(2 + random.nextInt(50)));
        greet(cluster, Duration.ofSeconds(3));
        cluster.isolate(random.nextInt(NODES));
        greet(cluster, Duration.ofSeconds(20));
        cluster.heal();
        greet(cluster, Duration.ofSeconds(30));
    }

    /** Asks all actors from all nodes repeatedly. */
    private static void greet(ClusterSimulation cluster, Duration time) {
        var interval = Duration.ofMillis(50);
        for (long round = time.dividedBy(interval); round > 0; round--) {
            for (int node = 0; node < NODES; node++) {
                for (int actor = 0; actor < ACTORS; actor++) {
                    var name = "settler-" + actor;
                    SettlerRef settler =
                            cluster.node(node).actor(name, SettlerRef.spec(name).scope(ClusterScope.cluster()));
                    settler.send(new Settler.Greet());
                }
            }
            cluster.advance(interval);
        }
    }
}
