package dev.casty.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Randomized simulations in which two nodes can reach each other only through a third. */
class RelayedMessagesTest {
    private static final int SEEDS = Depth.scaled(20);
    private static final int NODES = 3;

    private static LedgerRef ledger(ClusterSimulation cluster, int node, String name) {
        return cluster.node(node).actor(name, LedgerRef.spec(name).scope(ClusterScope.cluster()));
    }

    /** Returns the name of an actor that runs on node 1. */
    private static String onSecondNode(ClusterSimulation cluster) {
        return IntStream.range(0, 100)
                .mapToObj(i -> "ledger-" + i)
                .filter(each -> ledger(cluster, 0, each)
                        .ask(new Ledger.Where())
                        .equals(cluster.node(1).nodeId()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void messagesAreRelayedInOrderAndOnce() {
        Seeds.forEach(SEEDS, RelayedMessagesTest::run);
    }

    /** In this run an indirect probe is lost, and gossip alone brings the refutation too late. */
    @Test
    void aSuspectThatIsOnlyReachableIndirectlyRefutesInTime() {
        run(449_078_602);
    }

    private static void run(long seed) {
        ClusterSimulation.run(seed, NODES, cluster -> {
            var random = new SplittableRandom(cluster.seed());
            cluster.delay(Duration.ofMillis(1), Duration.ofMillis(1 + random.nextInt(30)));
            cluster.loss(0.02);
            var ledger = ledger(cluster, 0, onSecondNode(cluster));
            int rounds = 120;
            for (long round = 0; round < rounds; round++) {
                if (round == 20) {
                    cluster.cut(0, 1);
                    if (random.nextBoolean()) {
                        cluster.cut(1, 0);
                    }
                } else if (round == 80) {
                    assertThat(ledger.ask(new Ledger.Notes("zero"), Duration.ofSeconds(10)))
                            .as("while the way is cut")
                            .hasSize(80);
                    cluster.heal();
                }
                ledger.send(new Ledger.Note("zero", round));
                cluster.advance(Duration.ofMillis(random.nextInt(300)));
            }
            assertThat(ledger.ask(new Ledger.Notes("zero"), Duration.ofSeconds(10)))
                    .isEqualTo(LongStream.range(0, rounds).boxed().toList());
        });
    }
}
