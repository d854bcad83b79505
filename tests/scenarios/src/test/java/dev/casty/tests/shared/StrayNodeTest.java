package dev.casty.tests.shared;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A node that has the shared journal, but reaches none of the running members, takes nothing from them. */
class StrayNodeTest {
    private static final Duration SETTLE = Duration.ofSeconds(30);

    private static void requireAllAnswer(ClusterSimulation cluster, int node) {
        IntStream.range(0, 20)
                .mapToObj(each -> cluster.node(node)
                        .actor("ledger-" + each, LedgerRef.spec().scope(ClusterScope.cluster())))
                .forEach(each -> assertThat(each.ask(new Ledger.Book(1))).isPositive());
        assertThat(cluster.node(node).health().ready()).isTrue();
    }

    private static void startStray(ClusterSimulation cluster, int node) {
        cluster.leave(node);
        cluster.isolate(node);
        cluster.restart(node);
        cluster.advance(SETTLE);
    }

    @Test
    void itOwnsNothingThroughRestoresOfTheDatabaseAndJoinsOnceItCan() {
        Seeds.forEach(
                Depth.scaled(5),
                seed -> ClusterSimulation.runWithSharedJournal(seed, 3, cluster -> {
                    startStray(cluster, 2);
                    for (int round = 0; round < 3; round++) {
                        cluster.keepSharedJournal();
                        cluster.restoreSharedJournal();
                        cluster.advance(SETTLE);

                        requireAllAnswer(cluster, 0);
                        assertThat(cluster.node(2).health().ready()).isFalse();
                        assertThat(cluster.node(2).health().reasons().toString())
                                .contains("can't reach");
                    }

                    cluster.heal();
                    cluster.advance(SETTLE);
                    requireAllAnswer(cluster, 2);
                }));
    }

    @Test
    void itLeavesTheClusterToMembersThatRestart() {
        Seeds.forEach(
                Depth.scaled(5),
                seed -> ClusterSimulation.runWithSharedJournal(seed, 2, cluster -> {
                    startStray(cluster, 1);
                    requireAllAnswer(cluster, 0);

                    cluster.kill(0);
                    cluster.advance(SETTLE);
                    assertThat(cluster.node(1).health().live()).isFalse();
                    cluster.restart(0);
                    cluster.advance(SETTLE);

                    requireAllAnswer(cluster, 0);
                    assertThat(cluster.node(1).health().ready()).isFalse();
                }));
    }
}
