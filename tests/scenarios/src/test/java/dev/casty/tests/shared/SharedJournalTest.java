package dev.casty.tests.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Durable actors of clusters whose nodes share one journal. */
class SharedJournalTest {
    private static final int NODES = 3;

    private static LedgerRef ledger(ClusterSimulation cluster, int node) {
        return cluster.node(node).actor("ledger", LedgerRef.spec().scope(ClusterScope.cluster()));
    }

    private static int owner(ClusterSimulation cluster, int asker) {
        var node = ledger(cluster, asker).ask(new Ledger.Where());
        return IntStream.range(0, cluster.size())
                .filter(each -> cluster.node(each).nodeId().equals(node))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void allNodesReachOneActor() {
        ClusterSimulation.runWithSharedJournal(1, NODES, cluster -> {
            for (int node = 0; node < NODES; node++) {
                assertThat(ledger(cluster, node).ask(new Ledger.Book(node))).isEqualTo(node + 1);
            }
        });
    }

    @Test
    void anotherNodeTakesOverWhenTheActorsNodeIsKilled() {
        ClusterSimulation.runWithSharedJournal(1, NODES, cluster -> {
            ledger(cluster, 0).ask(new Ledger.Book(7));
            long token = ledger(cluster, 0).ask(new Ledger.Token());
            int owner = owner(cluster, 0);
            int other = (owner + 1) % NODES;

            cluster.kill(owner);
            cluster.advance(Duration.ofSeconds(6));

            assertThat(ledger(cluster, other).ask(new Ledger.All())).containsExactly(7L);
            assertThat(ledger(cluster, other).ask(new Ledger.Token())).isGreaterThan(token);
        });
    }

    @Test
    void stateSurvivesKillingAndRestartingAllNodes() {
        ClusterSimulation.runWithSharedJournal(2, NODES, cluster -> {
            ledger(cluster, 0).ask(new Ledger.Book(7));
            IntStream.range(0, NODES).forEach(cluster::kill);
            IntStream.range(0, NODES).forEach(cluster::restart);
            cluster.advance(Duration.ofSeconds(10));

            assertThat(ledger(cluster, 1).ask(new Ledger.All())).containsExactly(7L);
        });
    }

    @Test
    void theLastNodeToLeaveDoesNotDelayTheNextStart() {
        ClusterSimulation.runWithSharedJournal(3, 1, cluster -> {
            ledger(cluster, 0).ask(new Ledger.Book(7));
            cluster.leave(0);
            cluster.restart(0);
            var begin = cluster.now();

            assertThat(ledger(cluster, 0).ask(new Ledger.All())).containsExactly(7L);
            assertThat(cluster.now().minus(begin)).isLessThan(Duration.ofSeconds(1));
        });
    }

    @Test
    void replicasAndConsistencyMakeNoDifference() {
        ClusterSimulation.runWithSharedJournal(4, NODES, cluster -> {
            ledger(cluster, 0).ask(new Ledger.Book(7));
            for (var scope :
                    List.of(ClusterScope.replicas(3), ClusterScope.replicas(2).consistency(Consistency.ONE))) {
                LedgerRef ref = cluster.node(1).actor("ledger", LedgerRef.spec().scope(scope));
                assertThat(ref.ask(new Ledger.All())).containsExactly(7L);
            }
        });
    }

    @Test
    void aDeletedActorIsGoneForAllNodes() {
        ClusterSimulation.runWithSharedJournal(5, NODES, cluster -> {
            var ledger = ledger(cluster, 0);
            ledger.ask(new Ledger.Book(7));
            ledger.ask(new Ledger.Close());

            assertThatThrownBy(() -> ledger.ask(new Ledger.All())).isInstanceOf(ActorStoppedException.class);
            assertThat(ledger(cluster, 1).ask(new Ledger.All())).isEmpty();
        });
    }

    @Test
    void aDurableActorWithoutAScopeIsClusteredAndAPinnedOneIsRejected() {
        ClusterSimulation.runWithSharedJournal(6, 1, cluster -> {
            var node = cluster.node(0);
            assertThat(node.actor("ledger", LedgerRef.spec()).path()).isEqualTo("shared:/ledger");
            var pinned = LedgerRef.spec().scope(ClusterScope.cluster().onThisNode());
            assertThatThrownBy(() -> node.actor("ledger", pinned))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("leave onThisNode() out");
        });
    }

    @Test
    void theClusterRecoversFromAJournalOutageWithoutLoss() {
        ClusterSimulation.runWithSharedJournal(7, NODES, cluster -> {
            ledger(cluster, 0).ask(new Ledger.Book(7));
            cluster.stopJournal(true);
            assertThatThrownBy(() -> ledger(cluster, 0).ask(new Ledger.Book(8))).isInstanceOf(AskException.class);
            cluster.advance(Duration.ofSeconds(20));
            assertThat(cluster.node(0).health().ready()).isFalse();
            cluster.stopJournal(false);
            cluster.advance(Duration.ofSeconds(10));

            assertThat(cluster.node(0).health().ready()).isTrue();
            assertThat(ledger(cluster, 1).ask(new Ledger.All())).startsWith(7L);
        });
    }
}
