package dev.casty.tests.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSpec;
import dev.casty.Mailbox;
import dev.casty.Mailbox.WhenFull;
import dev.casty.NoReplyException;
import dev.casty.RequestConflictException;
import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.journal.Journal;
import dev.casty.runtime.storage.journal.ForwardingJournal;
import dev.casty.runtime.storage.request.RequestStore;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.SharedMemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.calls.Merchant.Pay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code once(id)} on a journal that stores the ids outside the states. */
@Slow
class RequestRowsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final List<Integer> runs = new ArrayList<>();
    private final SharedMemoryJournal journal = new SharedMemoryJournal();

    private Simulation on(Journal storage) {
        return Simulation.seeded(1, storage).provide(Merchant.Runs.class, new Merchant.Runs(runs));
    }

    private static MerchantRef merchant(Simulation simulation) {
        return simulation.actor("merchant", MerchantRef.spec());
    }

    /** The database of a cluster answers with a delay, unlike that of a single process. */
    private void inCluster(long seed, ActorSpec<MerchantRef> spec, BiConsumer<ClusterSimulation, MerchantRef> test) {
        ClusterSimulation.runWithSharedJournal(seed, 1, simulation -> {
            simulation.provide(0, Merchant.Runs.class, new Merchant.Runs(runs));
            var merchant = simulation.node(0).actor("merchant", spec.scope(ClusterScope.replicas(1)));
            merchant.ask(new Pay(0), PATIENCE);
            runs.clear();
            test.accept(simulation, merchant);
        });
    }

    private static void payOneMoreThanTheDefaultCount(MerchantRef merchant) {
        IntStream.rangeClosed(0, 10_000).forEach(id -> merchant.once("id " + id).ask(new Pay(1)));
    }

    private long storedBytes() {
        try (var open = journal.open()) {
            return open.keys().stream()
                    .filter(key -> key.endsWith("/merchant"))
                    .flatMap(key -> open.read(key).entries().stream())
                    .mapToLong(entry -> entry.payload().length)
                    .sum();
        }
    }

    @Test
    void anIdOutlastsAnyNumberOfOthersAndTakesNoSpaceInTheState() {
        try (var simulation = on(journal)) {
            payOneMoreThanTheDefaultCount(merchant(simulation));
            simulation.crash();

            assertThat(merchant(simulation).once("id 0").ask(new Pay(1))).isOne();
            assertThatThrownBy(() -> merchant(simulation).once("id 0").ask(new Pay(2)))
                    .isInstanceOf(RequestConflictException.class);
        }
        assertThat(runs).hasSize(10_001);
        assertThat(storedBytes()).isBetween(1L, 5_000L);
    }

    @Test
    void aJournalThatHidesTheRowsTakesNoIdsUntilTheyHaveExpired() {
        try (var simulation = on(journal)) {
            merchant(simulation).once("a").ask(new Pay(3));
        }
        Journal decorated = () -> new ForwardingJournal(journal.open()) {
            @Override
            public @Nullable RequestStore requestStore() {
                return null;
            }
        };
        try (var simulation = on(decorated)) {
            assertThatThrownBy(() -> merchant(simulation).once("a").ask(new Pay(3)))
                    .hasMessageContaining("has ids in a table of requests that this journal doesn't provide");
            simulation.advance(Duration.ofMinutes(61));

            assertThat(merchant(simulation).once("b").ask(new Pay(4))).isEqualTo(7);
        }
    }

    @Test
    void anExplicitCountStillApplies() {
        try (var simulation = on(journal).provide(Wallet.Faults.class, new Wallet.Faults())) {
            var wallet = simulation.actor("wallet", WalletRef.spec());
            List.of("a", "b", "c", "d").forEach(id -> wallet.once(id).ask(new Wallet.Credit(1)));

            assertThat(wallet.once("b").ask(new Wallet.Credit(1))).isEqualTo(2);
            assertThat(wallet.once("a").ask(new Wallet.Credit(1))).isEqualTo(5);
        }
    }

    @Test
    void aDeletedActorRepeatsItsReplyUntilTheIdExpires() {
        try (var simulation = on(journal)) {
            merchant(simulation).once("a").ask(new Pay(3));
            merchant(simulation).once("b").ask(new Merchant.Close());
            simulation.advance(Duration.ofMinutes(59));

            assertThat(merchant(simulation).once("b").ask(new Merchant.Close())).isEqualTo(3);
            simulation.crash();
            simulation.advance(Duration.ofMinutes(2));
        }
        assertThat(storedBytes()).isZero();
    }

    @Test
    void anExpiredIdIsHandledAgain() {
        try (var simulation = on(journal)) {
            merchant(simulation).once("a").ask(new Pay(3));
            simulation.advance(Duration.ofMinutes(61));

            assertThat(merchant(simulation).once("a").ask(new Pay(3))).isEqualTo(6);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void queuedRepetitionsRunNoHandlerAndTheMailboxKeepsItsOrder(boolean isBounded) {
        var spec = isBounded ? MerchantRef.spec().mailbox(Mailbox.bounded(1_000, WhenFull.BLOCK)) : MerchantRef.spec();
        Seeds.forEach(
                Depth.of(2, 5, 200),
                seed -> inCluster(seed, spec, (simulation, merchant) -> {
                    var replies = new ArrayList<CompletableFuture<Integer>>();
                    for (int cents = 1; cents < 40; cents += 2) {
                        replies.add(merchant.once("id " + cents).askAsync(new Pay(cents), PATIENCE));
                        merchant.send(new Merchant.Note(cents + 1));
                        simulation.advance(Duration.ofNanos(150_000L * cents));
                        replies.add(merchant.once("id " + cents).askAsync(new Pay(cents), PATIENCE));
                    }
                    simulation.advance(Duration.ofSeconds(1));

                    assertThat(runs)
                            .isEqualTo(IntStream.rangeClosed(1, 40).boxed().toList());
                    for (int at = 0; at < replies.size(); at++) {
                        assertThat(replies.get(at)).isCompletedWithValue((at / 2 + 1) * (at / 2 + 1));
                    }
                }));
    }

    @Test
    void theLookupsOfQueuedRequestsOverlap() {
        inCluster(1, MerchantRef.spec(), (simulation, merchant) -> {
            var replies = IntStream.range(0, 500)
                    .mapToObj(id -> merchant.once("id " + id).askAsync(new Pay(1), PATIENCE))
                    .toList();
            simulation.advance(Duration.ofMillis(20)); // a round trip takes at least 0.2 ms

            assertThat(replies).allMatch(CompletableFuture::isDone);
        });
    }

    @Test
    void aFailedLookupIsNotTakenForANewId() {
        inCluster(1, MerchantRef.spec(), (simulation, merchant) -> {
            merchant.once("a").ask(new Pay(3));
            merchant.once("b").ask(new Pay(4));
            simulation.stopJournal(true);
            var repeated = merchant.once("a").askAsync(new Pay(3), PATIENCE);
            simulation.advance(Duration.ofSeconds(3));
            simulation.stopJournal(false);

            assertThat(simulation.await(repeated)).isEqualTo(3);
            assertThat(runs).containsExactly(3, 4);
        });
    }

    @Test
    void aStashedRequestNoticesThatItsIdHasBeenUsedSince() {
        inCluster(1, MerchantRef.spec(), (simulation, merchant) -> {
            var stashed = merchant.once("a").askAsync(new Merchant.PayWhenOpen(3), PATIENCE);
            merchant.once("a").ask(new Pay(4));
            merchant.once("b").ask(new Pay(5));
            merchant.ask(new Merchant.Open());
            simulation.advance(Duration.ofSeconds(1));

            assertThatThrownBy(stashed::join).hasCauseInstanceOf(RequestConflictException.class);
            assertThat(runs).containsExactly(4, 5);
        });
    }

    @Test
    void aDeferredReplyIsRepeated() {
        inCluster(1, MerchantRef.spec(), (simulation, merchant) -> {
            var first = merchant.once("a").askAsync(new Merchant.AwaitOpening(), PATIENCE);
            merchant.send(new Pay(3));
            merchant.send(new Merchant.Open());
            var second = merchant.once("a").askAsync(new Merchant.AwaitOpening(), PATIENCE);
            merchant.send(new Pay(4));

            assertThat(List.of(simulation.await(first), simulation.await(second)))
                    .containsOnly(3);
            assertThat(merchant.once("a").ask(new Merchant.AwaitOpening())).isEqualTo(3);
        });
    }

    @Test
    void anErasureRemovesTheReplyButKeepsTheIdEvenForAQueuedRepetition() {
        inCluster(1, MerchantRef.spec(), (simulation, merchant) -> {
            merchant.once("a").ask(new Pay(3));
            var earlier = merchant.once("b").askAsync(new Pay(4), PATIENCE);
            var erasure = merchant.once("erase").askAsync(new Merchant.Erase(), PATIENCE);
            var queued = merchant.once("a").askAsync(new Pay(3), PATIENCE);
            simulation.advance(Duration.ofSeconds(1));

            assertThat(earlier).isCompletedWithValue(7);
            assertThat(erasure).isCompleted();
            assertThatThrownBy(queued::join).hasCauseInstanceOf(NoReplyException.class);
            assertThatThrownBy(() -> merchant.once("b").ask(new Pay(4))).isInstanceOf(NoReplyException.class);
            merchant.once("erase").ask(new Merchant.Erase());
            assertThat(runs).containsExactly(3, 4);
        });
    }
}
