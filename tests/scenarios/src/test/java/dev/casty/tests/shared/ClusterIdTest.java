package dev.casty.tests.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.JoinTimeoutException;
import dev.casty.depth.Slow;
import dev.casty.journal.JournalException;
import dev.casty.testkit.SharedMemoryJournal;
import dev.casty.tests.patience.PatientCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A shared journal belongs to one cluster id. */
@Slow
class ClusterIdTest {
    private final SharedMemoryJournal journal = new SharedMemoryJournal();

    private ClusterSystem start(String clusterId) {
        return ClusterSystem.start(
                PatientCluster.config().clusterId(clusterId).journal(journal).build());
    }

    private int book(String clusterId) {
        try (var node = start(clusterId)) {
            LedgerRef ledger = node.actor("ledger", LedgerRef.spec().scope(ClusterScope.cluster()));
            return ledger.ask(new Ledger.Book(1));
        }
    }

    @Test
    void aNodeOfAnotherClusterFailsToStartAndWritesNothing() {
        book("shop");
        try (var open = journal.openShared()) {
            var keys = open.keys();

            assertThatThrownBy(() -> start("billing"))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContainingAll("belongs to the cluster 'shop'", "rename-cluster URL shop billing");
            assertThat(open.keys()).isEqualTo(keys);
        }
    }

    @Test
    void aRenamedClusterKeepsItsActorsAndRefusesTheOldId() {
        book("shop");

        ClusterSystem.renameCluster(journal, "shop", "store");
        ClusterSystem.renameCluster(journal, "shop", "store");

        assertThat(book("store")).isEqualTo(2);
        assertThatThrownBy(() -> start("shop")).hasMessageContaining("belongs to the cluster 'store'");
    }

    @Test
    void aRenamedCopyStartsAlthoughTheNodesThatItListsRefuseIt() {
        try (var original = start("shop");
                var source = journal.openShared()) {
            await().atMost(Duration.ofMinutes(1)).until(() -> original.health().ready());
            var copy = new SharedMemoryJournal();
            try (var target = copy.open()) {
                source.keys()
                        .forEach(
                                key -> source.read(key).entries().forEach(each -> Tampering.append(target, key, each)));
            }
            ClusterSystem.renameCluster(copy, "shop", "staging");
            var config = PatientCluster.config().clusterId("staging").lease(Duration.ofSeconds(2));

            try (var staging = ClusterSystem.start(config.journal(copy).build())) {
                assertThat(staging.members()).hasSize(1);
                assertThat(original.members()).hasSize(1);
            }
        }
    }

    @Test
    void renamingRequiresTheRecordedIdAndStoppedNodes() {
        try (var node = start("shop")) {
            assertThatThrownBy(() -> ClusterSystem.renameCluster(journal, "shop", "store"))
                    .as("while %s runs", node)
                    .isInstanceOf(JournalException.class);
        }
        assertThatThrownBy(() -> ClusterSystem.renameCluster(journal, "billing", "store"))
                .hasMessageContaining("belongs to the cluster 'shop', not 'billing'");
        assertThatThrownBy(() -> ClusterSystem.renameCluster(journal, "shop", " "))
                .hasMessageContaining("must not be blank");
    }

    @Test
    void aNodeThatTheRunningClusterRejectsDoesNotClaimAJournalWithoutAnId() {
        try (var running = start("shop");
                var open = journal.openShared()) {
            // Earlier versions record no id.
            Tampering.delete(open, "register:/cluster-id");
            var other = PatientCluster.config()
                    .clusterId("billing")
                    .seeds(running.address())
                    // A seed that hasn't answered by then counts as down, and the node would start alone.
                    .joinTimeout(Duration.ofSeconds(4))
                    .journal(journal)
                    .build();

            assertThatThrownBy(() -> ClusterSystem.start(other)).isInstanceOf(JoinTimeoutException.class);
            assertThat(open.read("register:/cluster-id").entries()).isEmpty();
        }
    }
}
