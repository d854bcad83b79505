package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.node.ClusterNode;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Permanently lost founders are replaced while the cluster runs, so that it also tolerates the next loss. */
@Slow
class FoundersChangeTest {
    /** Longer than {@code replaceAfter} in a simulation. */
    private static final Duration REPLACED = Duration.ofSeconds(90);

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Adds a number through the given node and returns all numbers. */
    private static List<Long> add(ClusterSimulation cluster, int node, long number) {
        TallyRef tally = cluster.node(node).actor("tally", TallyRef.spec().scope(ClusterScope.replicas(3)));
        assertThat(cluster.await(TIMEOUT, () -> {
                    try {
                        tally.ask(new Tally.All());
                        return true;
                    } catch (AskException _) {
                        return false;
                    }
                }))
                .as("the actor is served for %d", number)
                .isTrue();
        return tally.ask(new Tally.AddAndTell(number));
    }

    @Test
    void foundersThatComeBackWithEmptyDisksInTurnBecomeFoundersAgain() {
        ClusterSimulation.run(1, 3, cluster -> {
            assertThat(add(cluster, 0, 0)).containsExactly(0L);
            for (int node = 0; node < 3; node++) {
                cluster.kill(node);
                cluster.loseJournal(node);
                cluster.restart(node);
                cluster.advance(REPLACED);
                assertThat(add(cluster, node, node + 1)).hasSize(node + 2);
            }
            for (int node = 0; node < 3; node++) {
                cluster.kill(node);
            }
            for (int node = 0; node < 3; node++) {
                cluster.restart(node);
            }
            assertThat(add(cluster, 0, 4)).as("after a stop of all").containsExactly(0L, 1L, 2L, 3L, 4L);
        });
    }

    /** Models a disk replacement in which the operator only waits for each new node to become ready. */
    @Test
    void foundersWhoseDisksAreReplacedInQuickSuccessionRejoinImmediately() {
        Seeds.forEach(20, FoundersChangeTest::replaceEveryDisk);
    }

    /** With this seed, node 2 starts to leave after node 1 has rejoined, but before node 1 has announced its journal. */
    @Test
    void aLeavingFounderWaitsForANodeThatHasOnlyJustJoined() {
        replaceEveryDisk(41_333_141);
    }

    private static void replaceEveryDisk(long seed) {
        ClusterSimulation.run(seed, 3, cluster -> {
            assertThat(add(cluster, 0, 0)).containsExactly(0L);
            for (int node : List.of(1, 2, 0)) {
                cluster.leave(node);
                cluster.loseJournal(node);
                cluster.restart(node);
                assertThat(add(cluster, node, node + 1)).contains(0L, node + 1L);
            }
            assertThat(add(cluster, 0, 4)).containsExactly(0L, 2L, 3L, 1L, 4L);
        });
    }

    /** Otherwise a rollout that proceeds on readiness could destroy the majority permanently. */
    @Test
    void aNodeWithANewDiskIsReadyOnlyWhenAnotherFounderMayFail() {
        Seeds.forEach(5, seed -> {
            ClusterSimulation.run(seed, 3, cluster -> {
                assertThat(add(cluster, 0, 0)).containsExactly(0L);
                cluster.leave(1);
                cluster.loseJournal(1);
                cluster.restart(1);
                assertThat(cluster.await(TIMEOUT, () -> cluster.node(1).health().ready()))
                        .isTrue();
                cluster.kill(2);
                assertThat(add(cluster, 1, 1)).containsExactly(0L, 1L);
            });
        });
    }

    @Test
    void otherNodesReplaceLostFounders() {
        ClusterSimulation.run(2, 3, cluster -> {
            for (int i = 0; i < 3; i++) {
                cluster.join();
            }
            assertThat(add(cluster, 0, 0)).containsExactly(0L);
            for (int node = 0; node < 3; node++) {
                cluster.kill(node);
                cluster.advance(REPLACED);
                assertThat(add(cluster, 5, node + 1)).hasSize(node + 2);
            }
            assertThat(add(cluster, cluster.join(), 4))
                    .as("by way of a node that has met no founder of the beginning")
                    .containsExactly(0L, 1L, 2L, 3L, 4L);
            for (int node = 0; node < 3; node++) {
                cluster.loseJournal(node);
                cluster.restart(node);
            }
            assertThat(add(cluster, 0, 5))
                    .as("when all that the configuration names are there again, and know nothing")
                    .containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
        });
    }

    @Test
    void aLeavingFounderHandsItsVoteToARemainingNode() {
        ClusterSimulation.run(3, 3, cluster -> {
            cluster.join();
            assertThat(add(cluster, 0, 0)).containsExactly(0L);
            assertThat(cluster.await(TIMEOUT, () -> node(cluster, 0).rosterSize() == 4))
                    .as("the fourth node takes part")
                    .isTrue();
            cluster.leave(0);
            assertThat(cluster.await(
                            REPLACED.dividedBy(6), () -> node(cluster, 1).liveFounders() == 3))
                    .as("three founders live, long before replaceAfter")
                    .isTrue();
            assertThat(add(cluster, 1, 1)).containsExactly(0L, 1L);
        });
    }

    @Test
    void aFounderMayLeaveBeforeTheLossOfAnotherIsDetected() {
        ClusterSimulation.run(3, 3, cluster -> {
            cluster.join();
            assertThat(add(cluster, 3, 0)).containsExactly(0L);
            Recovery.await(cluster, 3);
            // A silent failure takes seconds to detect.
            cluster.isolate(0);
            cluster.pause(0, true);
            cluster.leave(2);
            cluster.kill(0);

            assertThat(add(cluster, 3, 1)).containsExactly(0L, 1L);
        });
    }

    @Test
    void foundersAreReplacedImmediatelyOnRequest() {
        ClusterSimulation.run(4, 3, cluster -> {
            cluster.join();
            assertThat(add(cluster, 0, 0)).containsExactly(0L);
            cluster.kill(0);
            assertThat(cluster.await(TIMEOUT, () -> cluster.node(3).members().size() == 3))
                    .as("it is known that the first founder is gone")
                    .isTrue();
            var before = cluster.now();
            assertThat(cluster.node(3).replaceFounders()).isTrue();
            assertThat(cluster.now().minus(before)).isLessThan(REPLACED.dividedBy(6));
            cluster.kill(1);
            assertThat(cluster.await(TIMEOUT, () -> cluster.node(3).members().size() == 2))
                    .isTrue();
            assertThat(cluster.node(3).replaceFounders())
                    .as("there is no other node")
                    .isFalse();
        });
    }

    @Test
    void theNumberOfFoundersCanBeChangedOnRequest() {
        ClusterSimulation.run(6, 3, cluster -> {
            cluster.join();
            cluster.join();
            assertThat(add(cluster, 0, 0)).containsExactly(0L);
            assertThat(cluster.await(TIMEOUT, () -> node(cluster, 4).rosterSize() == 5))
                    .as("all nodes take part")
                    .isTrue();
            assertThat(cluster.node(4).replaceFounders(5)).isTrue();
            cluster.kill(0);
            cluster.advance(REPLACED);
            cluster.kill(1);
            assertThat(add(cluster, 3, 1)).as("three of five can decide").containsExactly(0L, 1L);
            cluster.restart(0);
            cluster.restart(1);
            cluster.advance(TIMEOUT);
            assertThat(cluster.node(4).replaceFounders(1)).isTrue();
            cluster.advance(REPLACED);
            assertThat(node(cluster, 4).liveFounders()).isOne();
            assertThat(add(cluster, 3, 2)).containsExactly(0L, 1L, 2L);
        });
    }

    @Test
    void aNodeWithAStaleDiskDoesNotParticipateUntilItIsRestarted() {
        ClusterSimulation.run(5, 3, cluster -> {
            assertThat(add(cluster, 0, 0)).containsExactly(0L);
            cluster.kill(2);
            cluster.keepJournal(2);
            cluster.restart(2);
            cluster.advance(REPLACED);
            assertThat(add(cluster, 0, 1)).containsExactly(0L, 1L);
            assertThat(cluster.node(2).health().live())
                    .as("with the newest one all is well")
                    .isTrue();
            cluster.advance(TIMEOUT);
            cluster.kill(2);
            cluster.restoreJournal(2);
            cluster.restart(2);
            assertThat(cluster.await(TIMEOUT, () -> !cluster.node(2).health().live()))
                    .as("it notices")
                    .isTrue();
            assertThat(cluster.node(2).health().reasons().getFirst().text())
                    .contains("restored from a backup", "Restart it");
            cluster.kill(2);
            cluster.restart(2);
            cluster.advance(REPLACED);
            assertThat(cluster.node(2).health().live()).isTrue();
            cluster.kill(0);
            assertThat(add(cluster, 2, 2)).as("it has all again, and decides").containsExactly(0L, 1L, 2L);
        });
    }

    @Test
    void allActorsStayAvailableWhileANodeWithAStaleDiskKeepsRunning() {
        ClusterSimulation.run(7, 3, cluster -> {
            addToMany(cluster, 0, 0);
            cluster.kill(2);
            cluster.keepJournal(2);
            cluster.restart(2);
            Recovery.await(cluster, 3);
            addToMany(cluster, 0, 1);
            Recovery.await(cluster, 3);
            cluster.kill(2);
            cluster.restoreJournal(2);
            cluster.restart(2);
            assertThat(cluster.await(TIMEOUT, () -> !cluster.node(2).health().live()))
                    .as("it notices")
                    .isTrue();
            cluster.advance(Duration.ofSeconds(10));

            assertThat(addToMany(cluster, 0, 2)).containsOnly(List.of(0L, 1L, 2L));
            assertThat(addToMany(cluster, 2, 3)).containsOnly(List.of(0L, 1L, 2L, 3L));
        });
    }

    /** Uses enough actors that every node owns some. */
    private static List<List<Long>> addToMany(ClusterSimulation cluster, int node, long number) {
        return IntStream.range(0, 12)
                .mapToObj(each -> cluster.node(node)
                        .actor("tally-" + each, TallyRef.spec().scope(ClusterScope.replicas(3))))
                .map(each -> each.ask(new Tally.AddAndTell(number), TIMEOUT))
                .toList();
    }

    private static ClusterNode node(ClusterSimulation cluster, int number) {
        return ((DefaultClusterSystem) cluster.node(number)).node();
    }
}
