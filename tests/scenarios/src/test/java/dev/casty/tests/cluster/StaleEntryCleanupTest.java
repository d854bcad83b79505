package dev.casty.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A node discards what it knows about terminated processes and stopped actors. */
class StaleEntryCleanupTest {
    private static int acquaintances(ClusterSystem node) {
        return ((DefaultClusterSystem) node).node().knownPeers();
    }

    private static long greet(ClusterSimulation cluster, int node) {
        var settler =
                cluster.node(node).actor("settler", SettlerRef.spec("settler").scope(ClusterScope.cluster()));
        settler.ask(new Settler.Greet());
        return cluster.now().toNanos();
    }

    @Test
    void aRepeatedlyRestartedNodeLeavesNothingBehind() {
        ClusterSimulation.run(1, 3, cluster -> {
            for (int restart = 0; restart < 10; restart++) {
                cluster.kill(2);
                cluster.restart(2);
                cluster.advance(Duration.ofSeconds(5));
            }
            cluster.advance(Duration.ofSeconds(30));
            assertThat(acquaintances(cluster.node(0))).isEqualTo(2);
        });
    }

    private static LedgerRef ledger(ClusterSystem node, int number) {
        return node.actor("ledger-" + number, LedgerRef.spec("" + number).scope(ClusterScope.cluster()));
    }

    private static void end(ClusterSystem node, IntStream actors) {
        actors.forEach(each -> ledger(node, each).ask(new Ledger.End()));
    }

    private static List<Integer> knownActors(ClusterSimulation cluster) {
        return IntStream.range(0, cluster.size())
                .mapToObj(each ->
                        ((DefaultClusterSystem) cluster.node(each)).node().knownActors())
                .toList();
    }

    @Test
    void anActorThatHasStoppedLeavesNothingBehind() {
        ClusterSimulation.run(1, 3, cluster -> {
            end(cluster.node(0), IntStream.range(0, 20));
            cluster.advance(Duration.ofMinutes(2));
            assertThat(knownActors(cluster)).containsOnly(0);
        });
    }

    @Test
    void aNodeReturningFromALongAbsenceDoesNotResurrectStoppedActors() {
        Seeds.forEach(
                Depth.of(2, 6, 100),
                seed -> ClusterSimulation.run(seed, 3, cluster -> {
                    var last = cluster.node(2).nodeId();
                    var here = IntStream.range(0, 20)
                            .filter(each -> !ledger(cluster.node(0), each)
                                    .ask(new Ledger.Where())
                                    .equals(last))
                            .toArray();
                    end(cluster.node(0), IntStream.range(0, 20).filter(each -> Arrays.binarySearch(here, each) < 0));
                    cluster.advance(Duration.ofSeconds(10));
                    cluster.pause(2, true);
                    cluster.advance(Duration.ofMinutes(1));
                    end(cluster.node(0), Arrays.stream(here));
                    cluster.advance(Duration.ofMinutes(12));
                    cluster.pause(2, false);
                    cluster.advance(Duration.ofMinutes(12));
                    assertThat(knownActors(cluster)).containsOnly(0);
                }));
    }

    @Test
    void aNodeReturningFromALongAbsenceDoesNotStopRespawnedActors() {
        ClusterSimulation.run(1, 3, cluster -> {
            IntStream.range(0, 40).forEach(each -> ledger(cluster.node(0), each).ask(new Ledger.Notes("any")));
            cluster.advance(Duration.ofSeconds(10));
            cluster.pause(2, true);
            cluster.advance(Duration.ofMinutes(1));
            end(cluster.node(0), IntStream.range(0, 40));
            cluster.advance(Duration.ofMinutes(12));
            for (int more = 0; more < 8; more++) {
                cluster.join();
            }
            IntStream.range(0, 40).forEach(each -> ledger(cluster.node(0), each).ask(new Ledger.Note("new", each)));
            cluster.pause(2, false);
            cluster.advance(Duration.ofMinutes(2));
            for (long each = 0; each < 40; each++) {
                assertThat(ledger(cluster.node(0), (int) each).ask(new Ledger.Notes("new")))
                        .containsExactly(each);
            }
        });
    }

    @Test
    void aNodeThatWasPausedUntilItsPeersForgotItReconnects() {
        ClusterSimulation.run(1, 2, cluster -> {
            greet(cluster, 0);
            greet(cluster, 1);
            cluster.pause(1, true);
            cluster.advance(Duration.ofMinutes(12));
            assertThat(acquaintances(cluster.node(0))).isZero();
            cluster.pause(1, false);
            cluster.advance(Duration.ofMinutes(1));
            greet(cluster, 0);
            greet(cluster, 1);
        });
    }
}
