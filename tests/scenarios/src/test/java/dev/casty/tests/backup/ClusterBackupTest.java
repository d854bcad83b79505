package dev.casty.tests.backup;

import static dev.casty.tests.patience.SimulatedClusters.eventuallyAnswered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.JoinTimeoutException;
import dev.casty.journal.JournalException;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.SimulationInternals;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the contents of a cluster's backup, its refusals, and how the restored cluster relates to the old one. */
class ClusterBackupTest {
    private static final Account.Audit AUDIT = new Account.Audit();

    @TempDir
    private Path scratch;

    private void run(Consumer<Site> test) {
        Site.run(1, 3, scratch, true, test);
    }

    private static void credit(AccountRef account, int cents) {
        account.ask(new Account.Credit(cents, cents));
    }

    private static void assertBalance(Site site, Supplier<AccountRef> account, long cents) {
        eventuallyAnswered(
                site.cluster,
                () -> assertThat(account.get().ask(AUDIT).balance()).isEqualTo(cents));
    }

    private static AccountRef account(ActorSystem node, String name, ClusterScope scope) {
        return node.actor(name, AccountRef.spec().scope(scope));
    }

    @Test
    void actorsWithoutAQuorumFollowTheirJournalsToOtherAddresses() {
        run(site -> {
            var one = ClusterScope.replicas(2).consistency(Consistency.ONE);
            credit(site.node(1).actor("local", AccountRef.spec()), 1);
            credit(account(site.node(0), "one", one), 2);
            for (int i = 0; i < 6; i++) {
                credit(account(site.node(0), "bound-" + i, ClusterScope.cluster()), 3);
            }
            site.cluster.advance(Duration.ofSeconds(5));

            site.restore(site.backUp(0), List.of(1, 2, 0));

            assertThat(site.node(2).actor("local", AccountRef.spec()).ask(AUDIT).balance())
                    .isOne();
            assertBalance(site, () -> account(site.node(0), "one", one), 2);
            for (int i = 0; i < 6; i++) {
                var name = "bound-" + i;
                assertBalance(site, () -> account(site.node(0), name, ClusterScope.cluster()), 3);
            }
        });
    }

    @Test
    void aBoundActorDoesNotStartEmptyAtItsOldAddress() {
        run(site -> {
            var names = IntStream.range(0, 12).mapToObj(each -> "bound-" + each).toList();
            names.forEach(each -> credit(account(site.node(0), each, ClusterScope.cluster()), 3));
            site.cluster.advance(Duration.ofSeconds(5));

            // Only the first journal is started, at the address of the second.
            site.restore(site.backUp(0), List.of(1));

            var answers = names.stream()
                    .map(each ->
                            account(site.node(1), each, ClusterScope.cluster()).askAsync(AUDIT))
                    .toList();
            site.cluster.advance(Duration.ofSeconds(10));
            assertThat(answers)
                    .anyMatch(CompletableFuture::isCompletedExceptionally)
                    .filteredOn(each -> !each.isCompletedExceptionally())
                    .isNotEmpty()
                    .allMatch(each -> each.resultNow().balance() == 3);
        });
    }

    @Test
    void aNodeOfTheOldClusterCannotJoinTheRestoredOne() {
        run(site -> {
            credit(Bank.account(site.node(0), 0), 1);
            site.kill(2);
            var backup = site.backUp(0);
            site.restart(2);
            eventuallyAnswered(site.cluster, () -> credit(Bank.account(site.node(2), 0), 100));

            site.restore(backup, List.of(0, 1));

            assertThat(backup.missingNodes()).containsExactly(site.node(2).nodeId());
            assertThatThrownBy(() -> site.restart(2)).isInstanceOf(JoinTimeoutException.class);
            assertBalance(site, () -> Bank.account(site.node(0), 0), 1);
        });
    }

    @Test
    void fencingTokensIncreaseWithEveryRestoreOfTheSameBackup() {
        run(site -> {
            credit(Bank.account(site.node(0), 0), 1);
            var backup = site.backUp(0);
            var tokens = new ArrayList<>(List.of(Bank.account(site.node(0), 0).ask(new Account.Token())));

            for (int i = 0; i < 2; i++) {
                site.restore(backup, List.of(0, 1, 2));
                eventuallyAnswered(
                        site.cluster,
                        () -> tokens.add(Bank.account(site.node(0), 0).ask(new Account.Token())));
                site.cluster.advance(Duration.ofSeconds(10));
            }

            assertThat(tokens.get(1)).isGreaterThan(tokens.get(0));
            assertThat(tokens.get(2)).isGreaterThan(tokens.get(1) + 1_000);
        });
    }

    @Test
    void aCopyOnAFormerReplicaDoesNotBringADeletedActorBack() {
        run(site -> {
            var accounts = IntStream.range(0, 20).boxed().toList();
            accounts.forEach(each -> credit(Bank.account(site.node(0), each), 1));
            site.cluster.join();
            site.cluster.join();
            site.cluster.advance(Duration.ofSeconds(30));
            accounts.forEach(each -> Bank.account(site.node(0), each).ask(new Account.Close()));
            site.cluster.advance(Duration.ofSeconds(10));
            site.kill(4);

            site.restore(site.backUp(0), List.of(0, 1, 2, 3));

            accounts.forEach(each -> assertBalance(site, () -> Bank.account(site.node(0), each), 0));
        });
    }

    @Test
    void aNodeWithoutAJournalIsNotMissing() {
        run(site -> {
            SimulationInternals.omitJournal(site.cluster, 3);
            site.cluster.join();
            site.cluster.advance(Duration.ofSeconds(10));
            credit(Bank.account(site.node(3), 0), 1);

            var backup = site.backUp(3);

            assertThat(backup.nodes()).hasSize(3);
            assertThat(backup.missingNodes()).isEmpty();
            site.restore(backup, List.of(0, 1, 2, 3));
            assertBalance(site, () -> Bank.account(site.node(3), 0), 1);
        });
    }

    @Test
    void aBackupWithoutAMajorityOfTheFoundersFailsAndLeavesNothing() {
        run(site -> {
            credit(Bank.account(site.node(0), 0), 1);
            site.kill(1);
            site.kill(2);

            assertThatThrownBy(() -> site.backUp(0))
                    .isInstanceOf(JournalException.class)
                    .hasMessageContainingAll(
                            "a majority of the founders",
                            site.node(1).nodeId(),
                            site.node(2).nodeId());
            assertThat(scratch).isEmptyDirectory();
        });
    }

    @Test
    void aBackupWithoutAQuorumOfOneShardFails() {
        Site.run(1, 5, scratch, true, site -> {
            IntStream.range(0, 40).forEach(each -> credit(Bank.account(site.node(0), each), 1));
            site.kill(3);
            site.kill(4);

            assertThatThrownBy(() -> site.backUp(0))
                    .hasMessageContaining("a quorum of the replicas of shard quorum-3/");
        });
    }

    @Test
    void aStaleJournalDoesNotCountTowardTheQuorum() {
        run(site -> {
            credit(Bank.account(site.node(0), 0), 1);
            site.kill(2);
            var older = site.copyOfDisk(2);
            site.restart(2);
            site.cluster.advance(Duration.ofSeconds(10));
            site.kill(2);
            site.replaceDisk(2, older);
            site.restart(2);
            assertThat(site.cluster.await(
                            Duration.ofSeconds(30), () -> !site.node(2).health().live()))
                    .isTrue();

            assertThat(site.backUp(0).missingNodes())
                    .containsExactly(site.node(2).nodeId());
        });
    }

    @Test
    void nodesResumeAndReleaseTheirSegmentsIfTheCallerDisappears() {
        run(site -> {
            credit(Bank.account(site.node(0), 0), 1);
            var backup = site.startBackup(0);
            while (site.journal(1).openCuts() == 0 || site.journal(2).openCuts() == 0) {
                site.cluster.advance(Duration.ofMillis(1));
            }
            site.cluster.isolate(0);

            site.cluster.advance(Duration.ofSeconds(1));
            assertThat(site.journals()).noneMatch(PausingJournal::isPaused);
            assertThat(site.journal(1).openCuts()).isOne();

            site.cluster.advance(Duration.ofMinutes(6));
            assertThat(site.journals()).allMatch(each -> each.openCuts() == 0);
            assertThat(backup).isCompletedExceptionally();
        });
    }

    @Test
    void twoBackupsAtOnceBothSucceed() {
        run(site -> {
            credit(Bank.account(site.node(0), 0), 1);

            var backups = List.of(site.startBackup(0), site.startBackup(1));

            backups.forEach(each -> assertThat(site.cluster.await(each).nodes()).hasSize(3));
        });
    }

    @Test
    void aCanceledBackupLeavesNothing() {
        run(site -> {
            var backup = site.startBackup(0);
            while (site.journal(1).openCuts() == 0) {
                site.cluster.advance(Duration.ofMillis(1));
            }

            backup.cancel(false);

            site.cluster.advance(Duration.ofSeconds(2));
            assertThat(scratch).isEmptyDirectory();
            assertThat(site.journals()).allMatch(each -> each.openCuts() == 0);
        });
    }

    @Test
    void otherKindsOfStorageAreRefusedByName() {
        ClusterSimulation.run(1, 3, cluster -> assertRefused(cluster, "has a memory journal"));
        ClusterSimulation.runWithSharedJournal(1, 3, cluster -> assertRefused(cluster, "only file journals"));
        ClusterSimulation.runWithAuthority(1, 3, cluster -> assertRefused(cluster, "an external authority"));
    }

    private void assertRefused(ClusterSimulation cluster, String reason) {
        var backup = cluster.node(0).inspector().operations().backUp(scratch);
        cluster.advance(Duration.ofSeconds(10));

        assertThat(backup.exceptionNow())
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessageContaining(reason);
        assertThat(scratch).isEmptyDirectory();
    }
}
