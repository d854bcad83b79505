package dev.casty.tests.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorStoppedException;
import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Names are stored, so the mapping from keys to names must never change. */
class KeyNamesTest {

    private static final UUID ID = UUID.fromString("123e4567-e89b-12d3-a456-426614174000");

    private final Simulation simulation =
            Simulation.seeded(1, new MemoryJournal()).provide(Starts.class, new Starts());
    private final ActorSystem system = simulation.system();

    @AfterEach
    void close() {
        simulation.close();
    }

    @Test
    void onlyCharactersThatWouldBeAmbiguousAreEscaped() {
        assertThat(WalletRef.of(system, "ada-1, b@c.d \uD83D\uDED2").path())
                .isEqualTo("/wallet-ada-1, b@c.d \uD83D\uDED2");
        assertThat(WalletRef.of(system, "a/b%\n").path()).isEqualTo("/wallet-a%2Fb%25%0A");
        assertThat(TallyRef.of(system, -7).path()).isEqualTo("/tally--7");
        assertThat(SleeperRef.of(system).path()).isEqualTo("/sleeper");
    }

    @Test
    void theActorGetsEveryPartOfACompositeKeyBackFromItsName() {
        var key = new Seat.Key(new Seat.Flight("a,b", ID), new Seat.Place(Seat.Cabin.ECONOMY, (short) -3), 9L);

        var seat = SeatRef.of(system, key.flight(), key.place(), key.system());

        assertThat(seat.path()).isEqualTo("/seat-a%2Cb," + ID + ",y%2Feconomy,-3,9");
        assertThat(seat.ask(new Seat.Book())).isEqualTo(key);
    }

    @ParameterizedTest
    @ValueSource(strings = {"wallet", "wallet-", "wallet-%", "wallet-%41", "wallet-%2f", "wallet-%zz", "wallets-a"})
    void aNameThatNoKeyProducesIsNotListed(String name) {
        system.actor(name, WalletRef.spec("ada")).ask(new Wallet.Add(1));

        assertThat(WalletRef.all(system)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"tally-07", "tally-+7", "tally-x", "tally-9223372036854775808"})
    void anActorWithAnyOtherNameIsNotKeyed(String name) {
        var tally = system.actor(name, TallyRef.spec(7));
        tally.ask(new Tally.Stop());

        assertThatThrownBy(() -> tally.ask(new Tally.Next())).isInstanceOf(ActorStoppedException.class);
    }

    @Test
    void aKeyFindsTheStateThatWasStoredUnderItsName() {
        system.actor("wallet-ada", WalletRef.spec("ada")).ask(new Wallet.Add(1));
        simulation.restart();

        assertThat(WalletRef.of(simulation.system(), "ada").ask(new Wallet.History()))
                .containsExactly(1);
    }

    @Test
    void anInvalidKeyIsRejected() {
        assertThat(WalletRef.of(system, "x".repeat(248)).ask(new Wallet.Owner()))
                .hasSize(248);

        assertThatThrownBy(() -> WalletRef.of(system, "x".repeat(246) + "/"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("the key of Wallet must have at most 248 characters, but had 249");
        assertThatThrownBy(() -> WalletRef.find(system, "")).hasMessage("the key owner of Wallet must not be empty");
        assertThatThrownBy(() -> WalletRef.of(system, "a\uD83D")).hasMessageContaining("must be valid Unicode");
    }

    @Test
    void aNameThatBelongsToAnotherClassFailsTheAsk() {
        system.actor("wallet-ada", SleeperRef.spec());

        assertThatThrownBy(() -> WalletRef.of(system, "ada").ask(new Wallet.Owner()))
                .hasMessageContaining("is a Sleeper, not a Wallet");
    }

    @Test
    void aFakeTakesThePlaceOfAKeyedActor() {
        var fake = simulation.fake("wallet-ada", WalletRef.class);

        assertThat(WalletRef.of(system, "ada")).isEqualTo(fake.ref());
    }

    @Test
    void aMissingJournalIsReportedByOf() {
        try (var plain =
                ActorSystem.builder().provide(Starts.class, new Starts()).build()) {
            assertThatThrownBy(() -> WalletRef.of(plain, "ada")).hasMessageContaining("has no journal");
            assertThatThrownBy(() -> WalletRef.all(plain)).hasMessageContaining("has no journal");
        }
    }

    @Test
    void theScopeOfKeyedActorsMustHaveReplicas() {
        var scope = ClusterScope.replicas(5).consistency(Consistency.ALL);

        assertThat(ClusterConfig.lan().keyedScope(scope).build().keyedScope()).isSameAs(scope);
        assertThatThrownBy(() -> ClusterConfig.lan().keyedScope(ClusterScope.cluster()))
                .hasMessage("the replicas of keyedScope must be between 2 and 7, but was 1");
        assertThatThrownBy(() -> ClusterConfig.lan().keyedScope(ClusterScope.singleton()))
                .hasMessageContaining("must set only replicas and a consistency level");
    }
}
