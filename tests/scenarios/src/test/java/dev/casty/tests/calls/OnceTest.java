package dev.casty.tests.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorFailedException;
import dev.casty.AskTimeoutException;
import dev.casty.InvalidKeyException;
import dev.casty.MailboxFullException;
import dev.casty.NoReplyException;
import dev.casty.RequestConflictException;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.Storage;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests {@code once(id)} and {@code once(source, number)}. */
@Slow
class OnceTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Wallet.Faults faults = new Wallet.Faults();
    private final MemoryJournal journal = new MemoryJournal();
    private final Simulation simulation = Simulation.seeded(1, journal).provide(Wallet.Faults.class, faults);

    @AfterEach
    void close() {
        simulation.close();
    }

    private WalletRef wallet() {
        return simulation.actor("wallet", WalletRef.spec());
    }

    private int balance() {
        return wallet().ask(new Wallet.Balance());
    }

    @Test
    void aRepeatedRequestGetsTheFirstReplyAfterACrash() {
        var wallet = wallet();
        var idempotencyKey = "a/b 🎉'; --";
        // region once
        int balance = wallet.once(idempotencyKey).ask(new Wallet.Credit(10), Duration.ofSeconds(30));
        // endregion once
        wallet.ask(new Wallet.Credit(5));
        simulation.crash();

        assertThat(wallet().once(idempotencyKey).ask(new Wallet.Credit(10))).isEqualTo(balance);
        assertThat(balance()).isEqualTo(15);
    }

    @Test
    void anIdWithADifferentMessageIsAConflict() {
        wallet().once("a").ask(new Wallet.Credit(10));

        assertThatThrownBy(() -> wallet().once("a").ask(new Wallet.Credit(11)))
                .isInstanceOf(RequestConflictException.class);
        assertThatThrownBy(() -> wallet().once("a").ask(new Wallet.Debit(10)))
                .isInstanceOf(RequestConflictException.class);
        assertThat(balance()).isEqualTo(10);
    }

    @Test
    void theOrderOfASetIsNoConflict() {
        wallet().once("a").ask(new Wallet.Note(new LinkedHashSet<>(List.of("x", "y"))));
        wallet().once("a").ask(new Wallet.Note(new LinkedHashSet<>(List.of("y", "x"))));

        assertThat(balance()).isOne();
    }

    @Test
    void valuesThatDifferOnlyInTheOrderOfTheirPartsConflict() {
        var route = List.of("ada", "bob");
        var amount = new BigDecimal("0.03");
        var once = wallet().once("a");
        once.ask(new Wallet.Transfer(route, amount));
        once.ask(new Wallet.Transfer(new ArrayList<>(route), amount));

        assertThat(List.of(
                        new Wallet.Transfer(route.reversed(), amount),
                        new Wallet.Transfer(route, new BigDecimal("0.002"))))
                .allSatisfy(
                        each -> assertThatThrownBy(() -> once.ask(each)).isInstanceOf(RequestConflictException.class));
        assertThat(balance()).isOne();
    }

    @Test
    void theTrailingZerosOfADecimalAreNoConflict() {
        for (var first : List.of("10", "10.0", "1E+1")) {
            var once = wallet().once(first);
            Stream.of(first, "10.00", "10")
                    .forEach(each -> once.ask(new Wallet.Transfer(List.of(), new BigDecimal(each))));

            assertThatThrownBy(() -> once.ask(new Wallet.Transfer(List.of(), new BigDecimal("100.0"))))
                    .isInstanceOf(RequestConflictException.class);
        }
        assertThat(balance()).isEqualTo(3);
    }

    @Test
    void aClockThatJumpsPastTheRetentionAndBackErasesNoIds() {
        wallet().once("a").ask(new Wallet.Credit(1));
        simulation.advance(Duration.ofMinutes(30));
        simulation.setClock(Duration.ofDays(2));
        simulation.system().stop(wallet());
        simulation.advance(Duration.ofMinutes(1));
        assertThat(balance()).isOne();
        simulation.setClock(Duration.ofDays(-2));

        assertThat(wallet().once("a").ask(new Wallet.Credit(1))).isOne();
    }

    @Test
    void aJumpOfTheClockThatLastsIsBelieved() {
        simulation.setClock(Duration.ofDays(-2));
        wallet().once("a").ask(new Wallet.Credit(1));
        simulation.advance(Duration.ofMinutes(61));
        wallet().once("b").ask(new Wallet.Credit(1));
        simulation.advance(Duration.ofMinutes(62));

        assertThat(wallet().once("b").ask(new Wallet.Credit(1))).isEqualTo(3);
    }

    @Test
    void largeRepliesAreDiscardedButTheirIdsStayKnown() {
        var approver = ApproverRef.of(simulation.system(), "bob");
        var quote = new Approver.Quote(3_000_000);
        IntStream.range(0, 7).forEach(id -> approver.once("id " + id).ask(quote));

        assertThat(approver.once("id 1").ask(quote)).hasSize(quote.length());
        assertThatThrownBy(() -> approver.once("id 0").ask(quote))
                .isInstanceOf(NoReplyException.class)
                .hasMessageContaining("it was handled, but its reply was discarded");
        approver.ask(new Approver.Decide(Approver.Decision.RESIGN));
        assertThat(approver.once("id 1").ask(quote)).hasSize(quote.length());
    }

    @Test
    void repliesThatAnEarlierReleaseHasStoredBeyondTheLimitAreKept() {
        var quote = new Approver.Quote(3_000_000);
        var approver = ApproverRef.of(simulation.system(), "bob");
        approver.once("a").ask(quote);
        simulation.close();
        StoredForms.repeatReply(journal, approver.path(), "a", List.of("b", "c", "d", "e", "f", "g"));

        try (var upgraded = Simulation.seeded(2, journal)) {
            ApproverRef.of(upgraded.system(), "bob").once("h").ask(quote);

            assertThat(ApproverRef.of(upgraded.system(), "bob").once("a").ask(quote))
                    .hasSize(quote.length());
        }
    }

    @Test
    void theFailureOfAnActorsFirstNumberIsTheCauseOfItsReplay() {
        faults.failures = 1;
        assertThatThrownBy(() -> wallet().once("orders", 0).ask(new Wallet.Flaky(1)))
                .hasRootCauseMessage("flaky");
        wallet().once("orders", 1).ask(new Wallet.Credit(1));

        assertThatThrownBy(() -> wallet().once("orders", 0).ask(new Wallet.Flaky(1)))
                .isInstanceOf(NoReplyException.class)
                .hasRootCauseMessage("flaky");
    }

    @Test
    void continuingPastAFailedNumberIsLogged() {
        try (var log = new CapturedLog()) {
            wallet().once("orders", 1).ask(new Wallet.Credit(1));
            wallet().once("orders", 5).ask(new Wallet.Credit(1));
            faults.failures = 1;
            assertThatThrownBy(() -> wallet().once("orders", 6).ask(new Wallet.Flaky(1)))
                    .hasRootCauseMessage("flaky");
            wallet().once("orders", 7).ask(new Wallet.Credit(1));

            assertThat(log.lines())
                    .filteredOn(each -> each.contains("will never handle"))
                    .singleElement()
                    .asString()
                    .contains("the number 6");
        }
    }

    @Test
    void aLowerNumberThatNeverSucceededIsNotReportedAsASuccess() {
        var wallet = wallet();
        wallet.once("orders", 1).ask(new Wallet.Credit(1));
        faults.failures = 1;
        assertThatThrownBy(() -> wallet.once("orders", 2).ask(new Wallet.Flaky(1)))
                .hasRootCauseMessage("flaky");
        assertThatThrownBy(() -> wallet.once("orders", 3).ask(new Wallet.Debit(9)))
                .hasRootCauseMessage("short by 8");
        faults.failures = 1;
        assertThatThrownBy(() -> wallet.once("orders", 4).ask(new Wallet.Flaky(1)))
                .hasRootCauseMessage("flaky");
        LongStream.rangeClosed(2, 50)
                .forEach(each -> wallet.once("orders", 2 * each).ask(new Wallet.Flaky(1)));
        simulation.crash();

        for (long number : List.of(2L, 3L, 99L)) {
            assertThatThrownBy(() -> wallet().once("orders", number).ask(new Wallet.Debit(1)))
                    .isInstanceOf(NoReplyException.class)
                    .hasMessageContaining("never succeeded");
        }
        assertThatThrownBy(() -> wallet().once("orders", 2).ask(new Wallet.Flaky(1)))
                .hasRootCauseMessage("flaky");
        assertThatThrownBy(() -> wallet().once("orders", 3).ask(new Wallet.Debit(9)))
                .hasRootCauseMessage("short by 8");
        List.of(1L, 4L, 98L).forEach(number -> wallet().once("orders", number).ask(new Wallet.Debit(1)));
        assertThat(balance()).isEqualTo(50);
    }

    @Test
    void theDeclaredTypeDecidesWhetherOrderMattersAtAnyDepth() {
        var pair = List.of("x", "y");
        var group = new LinkedHashSet<>(List.of(pair, List.of("z")));
        var once = wallet().once("a");
        once.ask(new Wallet.Label(Map.of("g", group), new LinkedHashSet<>(pair)));
        // Another node reads a Collection as a list.
        once.ask(new Wallet.Label(Map.of("g", group.reversed()), pair.reversed()));

        assertThatThrownBy(() -> once.ask(new Wallet.Label(Map.of("g", Set.of(pair.reversed(), List.of("z"))), pair)))
                .isInstanceOf(RequestConflictException.class);
        assertThat(balance()).isOne();
    }

    @Test
    void malformedKeysAreRejected() {
        var wallet = wallet();

        assertThatThrownBy(() -> wallet.once(" "))
                .isInstanceOf(InvalidKeyException.class)
                .hasMessage("id must not be blank");
        assertThatThrownBy(() -> wallet.once("x".repeat(257))).hasMessageContaining("but had 257");
        assertThatThrownBy(() -> wallet.once(String.valueOf((char) 0xd800))).hasMessageContaining("unpaired surrogate");
        assertThatThrownBy(() -> wallet.once("orders", -1)).hasMessage("number must not be negative, but was -1");
    }

    @Test
    void aRefusalIsRepeatedWithItsException() {
        assertThatThrownBy(() -> wallet().once("a").ask(new Wallet.Debit(7)))
                .hasCauseInstanceOf(Wallet.Overdrawn.class);
        wallet().ask(new Wallet.Credit(100));
        simulation.crash();

        assertThatThrownBy(() -> wallet().once("a").ask(new Wallet.Debit(7)))
                .cause()
                .isInstanceOfSatisfying(
                        Wallet.Overdrawn.class, each -> assertThat(each.missing).isEqualTo(7));
        assertThat(balance()).isEqualTo(100);
    }

    @Test
    void aFailedHandlerDoesNotUseUpTheId() {
        faults.failures = 1;

        assertThatThrownBy(() -> wallet().once("a").ask(new Wallet.Flaky(5))).hasRootCauseMessage("flaky");
        assertThat(wallet().once("a").ask(new Wallet.Flaky(5))).isEqualTo(5);
    }

    @Test
    void idsAreForgottenByCountAndByTime() {
        List.of("a", "b", "c", "d").forEach(id -> wallet().once(id).ask(new Wallet.Credit(1)));
        simulation.crash();

        assertThat(wallet().once("b").ask(new Wallet.Credit(1))).isEqualTo(2);
        assertThat(wallet().once("a").ask(new Wallet.Credit(1))).isEqualTo(5);
        simulation.advance(Duration.ofMinutes(59));
        assertThat(wallet().once("d").ask(new Wallet.Credit(1))).isEqualTo(4);
        simulation.advance(Duration.ofMinutes(2));
        assertThat(wallet().once("d").ask(new Wallet.Credit(1))).isEqualTo(6);
    }

    @Test
    void aRetryFailsRatherThanRunAgainIfItsIdMayHaveBeenEvicted() {
        var wallet = wallet();
        var held = wallet.once("a").askAsync(new Wallet.Hold(), PATIENCE);
        simulation.advance(Duration.ofMillis(10_005)); // the waiting attempt has been released, and its retry is due

        wallet.ask(new Wallet.Release(false));
        List.of("b", "c", "d").forEach(id -> wallet.once(id).ask(new Wallet.Credit(1)));

        assertThatThrownBy(() -> simulation.await(held))
                .hasCauseInstanceOf(NoReplyException.class)
                .hasMessageContaining("may have been evicted");
    }

    @Test
    void aRetryFailsRatherThanRunAgainIfItsIdMayHaveExpired() {
        var held = wallet().once("a").askAsync(new Wallet.Hold(), Duration.ofHours(2));

        simulation.advance(Duration.ofMinutes(62));

        assertThat(held).isCompletedExceptionally();
        assertThat(held.exceptionNow()).isInstanceOf(NoReplyException.class).hasMessageContaining("may have expired");
    }

    @Test
    void unansweredRequestsAreNeverEvicted() {
        List.of("a", "b", "c")
                .forEach(id -> wallet().once(id).askAsync(new Wallet.Hold()).isDone());

        assertThatThrownBy(() -> wallet().once("d").ask(new Wallet.Credit(1)))
                .isInstanceOf(MailboxFullException.class)
                .hasMessageContaining("3 unanswered requests");
    }

    @Test
    void aDeferredReplyReachesARepeatedRequestAfterACrash() {
        assertThatThrownBy(() -> wallet().once("a").ask(new Wallet.Hold())).isInstanceOf(AskTimeoutException.class);
        simulation.crash();
        var repeated = wallet().once("a").askAsync(new Wallet.Hold(), PATIENCE);
        simulation.advance(Duration.ofSeconds(25));

        assertThatThrownBy(() -> wallet().ask(new Wallet.Release(true))).isInstanceOf(ActorFailedException.class);
        simulation.advance(Duration.ofSeconds(2));
        assertThat(repeated).isNotDone();

        wallet().ask(new Wallet.Release(false));
        assertThat(simulation.await(repeated)).isOne();
        simulation.crash();
        assertThat(wallet().once("a").ask(new Wallet.Hold())).isOne();
    }

    @Test
    void theReplyOfAStageIsStored() {
        var spec = WalletRef.spec().passivateAfter(Duration.ofSeconds(1));
        var first = simulation.actor("wallet", spec).once("a").askAsync(new Wallet.Slow());
        simulation.advance(Duration.ofMinutes(1));
        assertThat(first).isCompletedExceptionally();
        faults.slow.complete(42);
        simulation.advance(Duration.ofSeconds(1));
        simulation.crash();

        assertThat(wallet().once("a").ask(new Wallet.Slow())).isEqualTo(42);
        assertThat(balance()).isOne();
    }

    @Test
    void aStageThatACrashHasLostIsReportedAndNotRepeated() {
        assertThatThrownBy(() -> wallet().once("a").ask(new Wallet.Slow())).isInstanceOf(AskTimeoutException.class);
        simulation.crash();

        assertThatThrownBy(() -> wallet().once("a").ask(new Wallet.Slow())).isInstanceOf(NoReplyException.class);
        assertThat(balance()).isOne();
    }

    @Test
    void aStashedRequestIsHandledOnceAndSurvivesARestart() {
        var first = wallet().once("a").askAsync(new Wallet.Gated(5), PATIENCE);
        var second = wallet().once("a").askAsync(new Wallet.Gated(5), PATIENCE);
        faults.failures = 1;
        wallet().send(new Wallet.Flaky(1));
        simulation.advance(Duration.ofSeconds(15));
        wallet().ask(new Wallet.Open());

        assertThat(List.of(simulation.await(first), simulation.await(second), balance()))
                .containsOnly(5);
    }

    @Test
    void idsOutliveADeletionUntilTheyExpire() {
        wallet().once("a").ask(new Wallet.Credit(10));
        var held = wallet().once("b").askAsync(new Wallet.Hold());
        wallet().once("orders", 4).ask(new Wallet.Credit(1));
        assertThat(wallet().once("c").ask(new Wallet.Close())).isEqualTo(11);
        simulation.runUntilIdle();
        assertThat(held.exceptionNow()).isInstanceOf(NoReplyException.class).hasMessageContaining("deleted its state");
        simulation.crash();

        assertThat(wallet().once("a").ask(new Wallet.Credit(10))).isEqualTo(10);
        assertThat(wallet().once("c").ask(new Wallet.Close())).isEqualTo(11);
        assertThat(wallet().once("orders", 4).ask(new Wallet.Credit(1))).isEqualTo(11);
        assertThat(balance()).isZero();
        simulation.restart();
        simulation.advance(Duration.ofHours(2));
        simulation.close();
        try (var open = journal.open()) {
            assertThat(open.keys()).isEmpty();
        }
    }

    @Test
    void aDeletionInAHookEndsPendingRequestsAndLetsSourcesExpire() {
        wallet().once("orders", 4).ask(new Wallet.Credit(1));
        assertThatThrownBy(() -> wallet().once("a").ask(new Wallet.Hold())).isInstanceOf(AskTimeoutException.class);
        wallet().ask(new Wallet.Retire());
        simulation.restart();

        assertThatThrownBy(() -> wallet().once("a").ask(new Wallet.Hold())).isInstanceOf(NoReplyException.class);
        simulation.restart();
        simulation.advance(Duration.ofHours(2));
        simulation.close();
        try (var open = journal.open()) {
            assertThat(open.keys()).isEmpty();
        }
    }

    @Test
    void aSourceHasOneMarkThatNeverExpires() {
        var wallet = wallet();
        wallet.ask(new Wallet.Credit(10));
        for (long offset : List.of(0L, 7L, 0L, 7L)) {
            // region source
            wallet.once("payments-3", offset).ask(new Wallet.Debit(1));
            // endregion source
        }
        simulation.advance(Duration.ofHours(3));
        simulation.crash();
        wallet().once("payments-3", 7).ask(new Wallet.Debit(1));
        wallet().once("payments-4", 7).ask(new Wallet.Debit(1));

        assertThat(balance()).isEqualTo(7);
        assertThatThrownBy(() -> wallet().once("payments-3", 7).ask(new Wallet.Debit(2)))
                .isInstanceOf(RequestConflictException.class);
        assertThatThrownBy(() -> wallet().once("payments-3", 6).ask(new Wallet.Credit(2)))
                .isInstanceOf(NoReplyException.class);
    }

    @Test
    void anActorWithoutStateRejectsRequests() {
        var wallet = simulation.actor("transient", WalletRef.spec().durable(false));

        assertThatThrownBy(() -> wallet.once("a").ask(new Wallet.Credit(1))).hasMessageContaining("must be durable");
        assertThat(wallet.ask(new Wallet.Balance())).isZero();
    }

    @Test
    void aFakeAnswersRequests() {
        var fake = simulation.fake("fake", WalletRef.class).answer(Wallet.Credit.class, Wallet.Credit::cents);

        assertThat(fake.ref().once("a").ask(new Wallet.Credit(3))).isEqualTo(3);
    }

    @ParameterizedTest
    @EnumSource(names = {"REPLICAS", "SHARED"})
    void theRefRetriesThroughAFailover(Storage storage) {
        Seeds.forEach(
                Depth.of(1, 5, 100),
                seed -> Site.run(storage, seed, site -> {
                    var agencies = new ArrayList<AgencyRef>();
                    for (int number = 0; number < 6; number++) {
                        agencies.add(site.actor("agency-" + number, AgencyRef.spec(9)));
                        agencies.getLast().once("first").ask(new Agency.Book("ada"), PATIENCE);
                    }
                    var replies = agencies.stream()
                            .map(each -> each.once("second").askAsync(new Agency.Book("bob"), PATIENCE))
                            .toList();
                    site.advance(Duration.ofNanos(new SplittableRandom(seed).nextInt(4_000_000)));
                    site.crash(1);
                    site.advance(Duration.ofSeconds(30));

                    assertThat(replies).allSatisfy(each -> assertThat(each).isCompletedWithValue(2));
                    assertThatThrownBy(() -> agencies.getFirst().once("first").ask(new Agency.Book("eve")))
                            .isInstanceOf(RequestConflictException.class);
                }));
    }
}
