package dev.casty.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Randomized simulations of whole clusters on an unreliable network. */
class ClusterSeedsTest {
    private static final int SEEDS = Depth.of(2, 12, 1_200);
    private static final int NODES = 3;
    private static final int ACTORS = 4;

    private static LedgerRef ledger(ClusterSimulation cluster, int node, int actor) {
        return cluster.node(node)
                .actor("ledger-" + actor, LedgerRef.spec("" + actor).scope(ClusterScope.cluster()));
    }

    @Test
    void overALossyNetworkEverythingArrivesOnceAndInOrder() {
        Seeds.forEach(SEEDS, seed -> {
            ClusterSimulation.run(seed, NODES, cluster -> {
                var random = new SplittableRandom(cluster.seed());
                cluster.loss(0.05);
                cluster.duplication(0.05);
                cluster.delay(Duration.ofMillis(1), Duration.ofMillis(1 + random.nextInt(60)));
                int rounds = 30;
                for (int round = 0; round < rounds; round++) {
                    for (int node = 0; node < NODES; node++) {
                        for (int actor = 0; actor < ACTORS; actor++) {
                            ledger(cluster, node, actor).send(new Ledger.Note("node-" + node, round));
                        }
                    }
                    cluster.advance(Duration.ofMillis(random.nextInt(400)));
                }
                cluster.advance(Duration.ofSeconds(20));
                var all = LongStream.range(0, rounds).boxed().toList();
                for (int node = 0; node < NODES; node++) {
                    assertThat(cluster.node(node).members()).hasSize(NODES);
                    for (int actor = 0; actor < ACTORS; actor++) {
                        var asked = ledger(cluster, (node + 1) % NODES, actor);
                        assertThat(asked.ask(new Ledger.Notes("node-" + node), Duration.ofSeconds(30)))
                                .isEqualTo(all);
                    }
                }
            });
        });
    }

    @Test
    void nodesConvergeAfterAnyFaultsAndNothingIsDeliveredTwice() {
        Seeds.forEach(SEEDS, seed -> ClusterSimulation.run(seed, NODES, ClusterSeedsTest::injectFaults));
    }

    private static void injectFaults(ClusterSimulation cluster) {
        var random = new SplittableRandom(cluster.seed());
        cluster.loss(0.02);
        cluster.duplication(0.02);
        boolean killed = false;
        long sent = 0;
        for (int round = 0; round < 25; round++) {
            switch (random.nextInt(8)) {
                case 0 -> cluster.isolate(random.nextInt(NODES));
                case 1 -> cluster.cut(random.nextInt(NODES), random.nextInt(NODES));
                case 2 -> cluster.pause(random.nextInt(NODES), true);
                case 3 -> {
                    if (!killed) {
                        cluster.kill(2);
                        killed = true;
                    }
                }
                default -> endFaults(cluster);
            }
            for (int actor = 0; actor < ACTORS; actor++) {
                ledger(cluster, 0, actor).send(new Ledger.Note("zero", sent));
            }
            sent++;
            cluster.advance(Duration.ofMillis(random.nextInt(8_000)));
        }
        endFaults(cluster);
        cluster.loss(0);
        int live = killed ? 2 : 3;
        assertThat(cluster.await(Duration.ofMinutes(5), () -> agree(cluster, live)))
                .as(
                        "the nodes agree: %s and %s",
                        cluster.node(0).members(), cluster.node(1).members())
                .isTrue();
        cluster.advance(Duration.ofSeconds(30));
        for (int actor = 0; actor < ACTORS; actor++) {
            // A surviving actor has received nothing twice or out of order.
            assertThat(notes(cluster, 0, actor)).isSorted().doesNotHaveDuplicates();
            assertThat(notes(cluster, 0, actor)).isEqualTo(notes(cluster, 1, actor));
        }
    }

    private static void endFaults(ClusterSimulation cluster) {
        cluster.heal();
        for (int node = 0; node < NODES; node++) {
            cluster.pause(node, false);
        }
    }

    private static boolean agree(ClusterSimulation cluster, int live) {
        for (int node = 0; node < live; node++) {
            if (cluster.node(node).members().size() != live) {
                return false;
            }
        }
        return true;
    }

    private static List<Long> notes(ClusterSimulation cluster, int node, int actor) {
        var asked = ledger(cluster, node, actor);
        var failures = new ArrayList<AskException>();
        for (int attempt = 0; attempt < 10; attempt++) {
            try {
                return asked.ask(new Ledger.Notes("zero"), Duration.ofSeconds(10));
            } catch (AskException e) {
                failures.add(e);
                cluster.advance(Duration.ofSeconds(2));
            }
        }
        throw new AssertionError("node " + node + " gets no answer: " + failures);
    }

    @Test
    void theSameSeedGivesTheSameRun() {
        var first = new ArrayList<Duration>();
        for (int i = 0; i < 2; i++) {
            ClusterSimulation.run(7, NODES, cluster -> {
                injectFaults(cluster);
                first.add(cluster.now());
            });
        }
        assertThat(first.get(0)).isEqualTo(first.get(1));
    }
}
