package dev.casty.tests.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.Seeds;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.SharedMemoryJournal;
import dev.casty.tests.fixtures.Storage;
import dev.casty.tests.patience.PatientCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A keyed actor in a cluster starts before its creation is recorded. */
class DeferredCreationTest {
    @Test
    void onlyAChangeOrASpawnLeavesAnEntry() {
        var journal = new SharedMemoryJournal();
        var config = PatientCluster.config().journal(journal).provide(Starts.class, new Starts());
        try (var node = ClusterSystem.start(config.build())) {
            WalletRef.of(node, "read").ask(new Wallet.History());
            WalletRef.of(node, "changed").ask(new Wallet.Add(1));
            node.actor("wallet-spawned", WalletRef.spec("spawned").scope(ClusterScope.cluster()))
                    .ask(new Wallet.History());
        }

        try (var open = journal.openShared()) {
            assertThat(open.keys())
                    .filteredOn(key -> key.contains("wallet"))
                    .containsExactlyInAnyOrder("shared:/wallet-changed", "shared:/wallet-spawned");
        }
    }

    @Test
    void aRecreatedActorCanChangeAfterTheJournalHasPurgedDeletedKeys() {
        var key = "shared:/wallet-ada";
        var journal = new SharedMemoryJournal();
        var config = PatientCluster.config().journal(journal).provide(Starts.class, new Starts());
        try (var node = ClusterSystem.start(config.build());
                var database = journal.openShared()) {
            var wallet = WalletRef.of(node, "ada");
            wallet.ask(new Wallet.Add(1));
            wallet.ask(new Wallet.Close());
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> database.read(key).entries().isEmpty());
            assertThat(wallet.ask(new Wallet.History())).isEmpty();

            purgeIfDeleted(database, key);
            wallet.ask(new Wallet.Add(2));

            assertThat(wallet.ask(new Wallet.History())).containsExactly(2);
        }
    }

    /** Makes the journal forget a deleted key's sequence number, as PostgreSQL's maintenance does. */
    private static void purgeIfDeleted(OpenJournal journal, String key) {
        if (journal.read(key).entries().isEmpty()) {
            journal.append(key, 1, Entry.Kind.DELETION, new byte[0], CallbackReceipt.IGNORED);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aChildsReminderWakesAParentThatHasNeverChanged(Storage storage) {
        Nodes.run(storage, nodes -> {
            HouseholdRef.of(nodes.get(0)).ask(new Household.GetAlarm()).ask(new Alarm.Arm(Duration.ofSeconds(20)));

            nodes.crash().run();
            nodes.advanceSeconds(30);

            assertThat(nodes.starts().of("ring")).isOne();
        });
    }

    @Test
    void anActorRecoversFromAnOutageDuringItsFirstChange() {
        Seeds.forEach(
                2,
                seed -> ClusterSimulation.runWithSharedJournal(seed, 2, cluster -> {
                    var cart = CartRef.of(cluster.node(0), "ada");
                    assertThat(cart.ask(new Cart.GetItems())).isEmpty();

                    cluster.stopJournal(true);
                    assertThatThrownBy(() -> cart.ask(new Cart.Add("uncertain")))
                            .isInstanceOf(AskException.class);
                    cluster.advance(Duration.ofSeconds(20));
                    cluster.stopJournal(false);
                    cluster.advance(Duration.ofSeconds(20));
                    cart.ask(new Cart.Add("tea"));
                    cluster.leave(0);

                    assertThat(CartRef.of(cluster.node(1), "ada").ask(new Cart.GetItems()))
                            .isIn(List.of("tea"), List.of("uncertain", "tea"));
                }));
    }
}
