package dev.casty.tests.shared;

import static dev.casty.tests.shared.LostCommitsTest.purse;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.casty.cluster.MemberEvent;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Nodes form a cluster only if they write to the same live journal. */
class DatabaseCopyTest {
    private static final int PURSES = 5;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static void creditAll(ClusterSimulation cluster, int node, long amount) {
        for (int i = 0; i < PURSES; i++) {
            purse(cluster, node, "purse-" + i).ask(new Purse.Credit(amount), TIMEOUT);
        }
    }

    private static void assertCredited(ClusterSimulation cluster, int node, long amount) {
        for (int i = 0; i < PURSES; i++) {
            assertThat(purse(cluster, node, "purse-" + i).ask(new Purse.Balance(), TIMEOUT))
                    .isEqualTo(Purse.OPENING_BALANCE + amount);
        }
    }

    @Test
    void aNodeOnACopyRunsItsOwnClusterAndLeavesTheOriginalAlone() {
        Seeds.forEach(
                Depth.scaled(20),
                seed -> ClusterSimulation.runWithSharedJournal(seed, 2, cluster -> {
                    creditAll(cluster, 0, 1);
                    var events = new ArrayList<MemberEvent>();
                    IntStream.range(0, 2).forEach(each -> cluster.node(each).onMemberEvent(events::add));

                    int copy = cluster.startOnCopyOfSharedJournal();
                    creditAll(cluster, copy, 100);
                    creditAll(cluster, 1, 10);

                    assertCredited(cluster, 0, 11);
                    assertCredited(cluster, copy, 101);
                    assertThat(events).isEmpty();
                    assertThat(cluster.node(copy).members()).hasSize(1);
                }));
    }

    @Test
    void bothSidesLogTheReasonOnce() {
        try (var warnings = new CapturedLog(Level.WARN, "dev.casty.cluster.sharedjournal.admission")) {
            ClusterSimulation.runWithSharedJournal(1, 1, cluster -> {
                cluster.startOnCopyOfSharedJournal();
                cluster.advance(Duration.ofSeconds(10));
            });

            assertThat(warnings.messages())
                    .allMatch(each -> each.contains("runs on a copy of the other's database"))
                    .map(each -> each.substring(0, each.indexOf(',')))
                    .containsExactly(
                            "node-0:7001 does not form a cluster with node-1:7002",
                            "node-1:7002 does not form a cluster with node-0:7001");
        }
    }

    @Test
    void aDatabaseOutageRemovesNoMemberAndAPartitionHealsDuringIt() {
        ClusterSimulation.runWithSharedJournal(1, 2, cluster -> {
            cluster.stopJournal(true);
            cluster.advance(Duration.ofSeconds(15));
            assertThat(cluster.node(0).members()).hasSize(2);

            cluster.isolate(1);
            assertThat(cluster.await(TIMEOUT, () -> cluster.node(0).members().size() == 1))
                    .isTrue();
            cluster.heal();

            assertThat(cluster.await(TIMEOUT, () -> cluster.node(0).members().size() == 2))
                    .isTrue();
        });
    }

    @Test
    void aNodeThatStartsDuringAnOutageJoinsAfterIt() {
        ClusterSimulation.runWithSharedJournal(1, 1, cluster -> {
            cluster.stopJournal(true);
            int late = cluster.join();
            cluster.stopJournal(false);

            assertThat(cluster.await(TIMEOUT, () -> cluster.node(late).members().size() == 2))
                    .isTrue();
        });
    }

    @Test
    void nodesMeetAlthoughTheJournalHasLostTheirMarkers() {
        ClusterSimulation.runWithSharedJournal(1, 1, cluster -> {
            cluster.keepSharedJournal();
            cluster.leave(0);
            cluster.restart(0);
            cluster.advance(Duration.ofSeconds(1));
            cluster.restoreSharedJournal();
            int late = cluster.join();

            assertThat(cluster.await(TIMEOUT, () -> cluster.node(late).members().size() == 2))
                    .isTrue();
        });
    }
}
