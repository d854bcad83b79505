package dev.casty.tests.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.fixtures.Storage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests of {@code find} and {@code all}. */
class KeyLookupTest {

    private static final List<String> KEYS = List.of(
            "ada", "a/b", "a%2Fb", "a b", "\uD83D\uDED2", "'; DROP TABLE casty_actor; --", "_%", "a,b", "\0\n", "$");

    @ParameterizedTest
    @EnumSource
    void onlyKeysWithAStateAreFoundAndListed(Storage storage) {
        Seeds.forEach(
                1,
                seed -> Nodes.run(storage, seed, nodes -> {
                    var system = nodes.get(0);
                    KEYS.forEach(key -> WalletRef.of(system, key).ask(new Wallet.Add(1)));
                    WalletRef.of(system, "only read").ask(new Wallet.History());
                    WalletRef.of(system, "deleted").ask(new Wallet.Add(1));
                    WalletRef.of(system, "deleted").ask(new Wallet.Close());
                    WalletRef.of(system, "ada").ask(new Wallet.CloseOther(WalletRef.of(system, "tombstone")));
                    nodes.advanceSeconds(1);

                    assertThat(KEYS)
                            .allMatch(key -> WalletRef.find(nodes.get(1), key).isPresent());
                    assertThat(List.of("unknown", "only read", "deleted", "tombstone", "ad"))
                            .allMatch(key -> WalletRef.find(nodes.get(1), key).isEmpty());
                    assertThat(WalletRef.all(nodes.get(2)).map(each -> each.ask(new Wallet.Owner())))
                            .containsExactlyInAnyOrderElementsOf(KEYS);
                    assertThat(nodes.starts().of("unknown")).isZero();
                }));
    }

    @Test
    @Slow
    void aListingOfReplicasSurvivesTheLossOfANode() {
        Seeds.forEach(
                1,
                seed -> ClusterSimulation.run(seed, 3, cluster -> {
                    IntStream.range(0, 3).forEach(node -> cluster.provide(node, Starts.class, new Starts()));
                    var wallets = IntStream.range(0, 60)
                            .mapToObj(each -> WalletRef.of(cluster.node(0), "k" + each))
                            .toList();
                    wallets.forEach(each -> each.ask(new Wallet.Add(1)));
                    var listing = WalletRef.all(cluster.node(0)).iterator();
                    var listed = new ArrayList<>(List.of(listing.next()));

                    cluster.kill(1);
                    listing.forEachRemaining(listed::add);

                    assertThat(listed).containsExactlyInAnyOrderElementsOf(wallets);
                }));
    }

    @Test
    @Slow
    void aListingOfReplicasThatHasFailedContinuesWithoutAGap() {
        ClusterSimulation.run(1, 3, cluster -> {
            IntStream.range(0, 3).forEach(node -> cluster.provide(node, Starts.class, new Starts()));
            var inFirstShard = IntStream.iterate(0, key -> key + 1)
                    .mapToObj(key -> WalletRef.of(cluster.node(0), "k" + key))
                    .filter(each -> ShardedName.parse(each.path()).shard().equals(new Shard(Consistency.QUORUM, 3, 0)))
                    .findFirst()
                    .orElseThrow();
            inFirstShard.ask(new Wallet.Add(1));
            var listing = WalletRef.all(cluster.node(0)).iterator();
            cluster.isolate(0);
            cluster.advance(Duration.ofSeconds(5));
            assertThatThrownBy(listing::hasNext).isInstanceOf(JournalUnavailableException.class);

            cluster.heal();
            cluster.advance(Duration.ofSeconds(20));

            assertThat(listing.next()).isEqualTo(inFirstShard);
        });
    }

    @Test
    void aListingOfAJournalThatHasFailedContinuesWithoutAGap() {
        ClusterSimulation.runWithSharedJournal(1, 1, cluster -> {
            cluster.provide(0, Starts.class, new Starts());
            var wallets = IntStream.range(0, 200)
                    .mapToObj(each -> WalletRef.of(cluster.node(0), "k" + each))
                    .toList();
            wallets.forEach(each -> each.ask(new Wallet.Add(1)));
            var listing = WalletRef.all(cluster.node(0)).iterator();
            var listed = new ArrayList<>(List.of(listing.next()));
            Runnable readOn = () -> {
                while (listing.hasNext()) {
                    listed.add(listing.next());
                }
            };
            cluster.stopJournal(true);
            assertThatThrownBy(readOn::run).isInstanceOf(JournalException.class);

            cluster.stopJournal(false);
            readOn.run();

            assertThat(listed).containsExactlyInAnyOrderElementsOf(wallets);
        });
    }

    @Test
    void aLookupWithoutAQuorumFailsInsteadOfFindingNothing() {
        Seeds.forEach(
                1,
                seed -> ClusterSimulation.run(seed, 3, cluster -> {
                    cluster.isolate(0);

                    assertThatThrownBy(() -> WalletRef.find(cluster.node(0), "ada"))
                            .isInstanceOf(JournalUnavailableException.class)
                            .hasMessageContaining("safe to retry");
                }));
    }

    @Test
    void lookupsAndReadsOfUnknownKeysLeaveNothingInTheJournal() {
        var journal = new MemoryJournal();
        try (var system = ActorSystem.builder()
                .journal(journal)
                .provide(Starts.class, new Starts())
                .build()) {
            for (int key = 0; key < 1_000; key++) {
                assertThat(WalletRef.of(system, "k" + key).path()).isEqualTo("/wallet-k" + key);
                assertThat(WalletRef.find(system, "k" + key)).isEmpty();
            }
            assertThat(system.inspector().system().classes()).isEmpty();
            assertThat(WalletRef.of(system, "read").ask(new Wallet.History())).isEmpty();
        }
        try (var open = journal.open()) {
            assertThat(open.keys()).isEmpty();
        }
    }

    @Test
    void aFileJournalListsItsKeysAfterARestart(@TempDir Path folder) {
        var builder = ActorSystem.builder().journal(FileJournal.at(folder)).provide(Starts.class, new Starts());
        try (var system = builder.build()) {
            KEYS.forEach(key -> WalletRef.of(system, key).send(new Wallet.Add(1)));
        }
        try (var system = builder.build()) {
            assertThat(WalletRef.all(system).map(each -> each.ask(new Wallet.Owner())))
                    .containsExactlyInAnyOrderElementsOf(KEYS);
        }
    }
}
