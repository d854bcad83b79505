package dev.casty.tests.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorFailedException;
import dev.casty.SystemEvent;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.calls.Payer.Step;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that every call has exactly one result, and which one. */
class CallsTest {
    private final Wallet.Faults walletFaults = new Wallet.Faults();
    private final Payer.Faults payerFaults = new Payer.Faults();
    private final MemoryJournal journal = new MemoryJournal();
    private final Simulation simulation = Simulation.seeded(1, journal)
            .provide(Wallet.Faults.class, walletFaults)
            .provide(Payer.Faults.class, payerFaults);

    @AfterEach
    void close() {
        simulation.close();
    }

    private WalletRef wallet() {
        return simulation.actor("wallet", WalletRef.spec());
    }

    private PayerRef payer() {
        return simulation.actor("payer", PayerRef.spec());
    }

    private void run(Step... steps) {
        payer().ask(new Payer.Run(wallet(), List.of(steps)));
    }

    private List<String> resultsAfter(int seconds) {
        simulation.advance(Duration.ofSeconds(seconds));
        return payer().ask(new Payer.Results());
    }

    private int balance() {
        return wallet().ask(new Wallet.Balance());
    }

    @Test
    void repliesAndRefusalsBecomeResults() {
        run(Step.DEBIT, Step.CREDIT, Step.DEBIT);

        assertThat(resultsAfter(1))
                .containsExactly("Refused[reason=short by 10]", "Done[reply=10]", "Done[reply=null]");
        simulation.crash();
        assertThat(resultsAfter(200)).hasSize(3);
    }

    @Test
    void failuresAreRetriedBeyondTheAttemptsOfADelivery() {
        walletFaults.failures = 6;
        run(Step.FLAKY);

        assertThat(resultsAfter(50)).containsExactly("Done[reply=10]");
    }

    @Test
    void aCallWithoutADeadlineIsRetriedUntilItSucceeds() {
        walletFaults.failures = Integer.MAX_VALUE;
        run(Step.FLAKY_WITHOUT_DEADLINE);
        assertThat(resultsAfter(600)).isEmpty();
        assertThat(simulation.system().inspector().stuckEffects()).hasSize(1);
        simulation.setClock(Duration.ofDays(100_000));
        simulation.crash();
        walletFaults.failures = 0;

        assertThat(resultsAfter(60)).containsExactly("Done[reply=10]");
    }

    @Test
    void aTimelyReplyOutlastsDowntimeBeyondTheDeadline() {
        simulation.slowDisk(Duration.ofMillis(50), Duration.ofMillis(50));
        run(Step.CREDIT);
        simulation.advance(Duration.ofMillis(70)); // the wallet has committed the call, but not the payer its result
        simulation.setClock(Duration.ofDays(3));
        simulation.crash();

        assertThat(resultsAfter(10)).containsExactly("Done[reply=10]");
        assertThat(balance()).isEqualTo(10);
    }

    @Test
    void aCallWhoseDeadlinePassesDuringDowntimeIsNotHandledAfterwards() {
        walletFaults.failures = 1;
        run(Step.FLAKY);
        simulation.runUntilIdle();
        simulation.setClock(Duration.ofDays(3));
        simulation.crash();

        assertThat(resultsAfter(10)).containsExactly("Unknown[]");
        assertThat(balance()).isZero();
    }

    @Test
    void theDeadlineWithdrawsACallAndTheChannelProceeds() {
        walletFaults.failures = Integer.MAX_VALUE;
        run(Step.FLAKY, Step.DELIVER_CREDIT);

        assertThat(resultsAfter(59)).isEmpty();
        assertThat(resultsAfter(2)).containsExactly("Unknown[]");
        assertThat(balance()).isOne();
        walletFaults.failures = 0;
        assertThat(resultsAfter(200)).hasSize(1);
        assertThat(balance()).isOne();
    }

    @Test
    void anExcludedExceptionRefusesTheCallForGood() {
        walletFaults.failures = 1;
        run(Step.INVALID);

        assertThat(resultsAfter(1)).containsExactly("Refused[reason=no such account]");
        simulation.crash();
        assertThat(resultsAfter(200)).hasSize(1);
        assertThat(balance()).isZero();
    }

    @Test
    void aStashedCallIsNeverHandledAfterALaterMessage() {
        run(Step.GATED, Step.DELIVER_CREDIT);
        assertThat(resultsAfter(59)).isEmpty();
        assertThat(balance()).isZero();

        assertThat(resultsAfter(2)).containsExactly("Unknown[]");
        wallet().ask(new Wallet.Open());
        assertThat(resultsAfter(60)).hasSize(1);
        assertThat(balance()).isOne();
    }

    @Test
    void aCallThatIsUnstashedInTimeIsHandledOnce() {
        run(Step.GATED, Step.DELIVER_CREDIT);
        simulation.advance(Duration.ofSeconds(20));
        wallet().ask(new Wallet.Open());

        assertThat(resultsAfter(30)).containsExactly("Done[reply=10]");
        assertThat(balance()).isEqualTo(11);
    }

    @Test
    void aDeferredReplyDoesNotBlockTheChannel() {
        run(Step.HOLD, Step.CREDIT);
        assertThat(resultsAfter(15)).containsExactly("Done[reply=10]");
        simulation.crash();
        run(Step.DELIVER_RELEASE);

        assertThat(resultsAfter(15)).containsExactly("Done[reply=10]", "Done[reply=1]");
    }

    @Test
    void anActivatedCallerAsksForAReplyWhoseStoredPromiseMayBeLost() {
        run(Step.HOLD);
        simulation.advance(Duration.ofSeconds(1));
        simulation.close();
        StoredForms.forgetCallers(journal, "/wallet");
        StoredForms.datePromises(journal, "/payer", 0);

        try (var later = Simulation.seeded(2, journal)
                .provide(Wallet.Faults.class, walletFaults)
                .provide(Payer.Faults.class, payerFaults)) {
            var payer = later.actor("payer", PayerRef.spec());
            later.actor("wallet", WalletRef.spec()).ask(new Wallet.Release(false));
            later.advance(Duration.ofSeconds(11));

            assertThat(payer.ask(new Payer.Results())).containsExactly("Done[reply=1]");
        }
    }

    @Test
    void aDeadlineSurvivesACrashWithoutAnySpawn() {
        run(Step.HOLD);
        simulation.advance(Duration.ofSeconds(30));
        simulation.crash();
        simulation.advance(Duration.ofSeconds(31));

        assertThat(payer().ask(new Payer.Results())).containsExactly("Unknown[]");
    }

    @Test
    void aFailedHandlerMakesNoCall() {
        assertThatThrownBy(() -> run(Step.CREDIT, Step.THROW)).isInstanceOf(ActorFailedException.class);
        run(Step.CREDIT);

        assertThat(resultsAfter(200)).containsExactly("Done[reply=10]");
    }

    @Test
    void aFailingResultHandlerIsRetriedWithTheSameResult() {
        payerFaults.failures = 12;
        run(Step.CREDIT);
        simulation.advance(Duration.ofSeconds(70));
        assertThat(simulation.system().inspector().stuckEffects()).hasSize(1);
        simulation.crash();

        assertThat(resultsAfter(60)).containsExactly("Done[reply=10]");
        assertThat(balance()).isEqualTo(10);
    }

    @Test
    void aStashedResultSurvivesACrash() {
        payer().ask(new Payer.Pause(true));
        run(Step.CREDIT);
        assertThat(resultsAfter(100)).isEmpty();
        simulation.crash();
        payer().ask(new Payer.Pause(false));

        assertThat(resultsAfter(1)).containsExactly("Done[reply=10]");
    }

    @Test
    void aDeletedCallerCompletesItsCallsAndItsSuccessorGetsNoResults() {
        run(Step.CREDIT, Step.HOLD, Step.DELETE);

        assertThat(resultsAfter(100)).isEmpty();
        assertThat(balance()).isEqualTo(10);
        assertThat(simulation.events().received(SystemEvent.DeadLetter.class)).hasSize(2);
    }

    @Test
    void aNonDurableReceiverThatHangsHoldsUpNothingAfterTheDeadline() {
        payer().ask(new Payer.Pay(simulation.actor("provider", ProviderRef.spec()), List.of(0, -1, 5)));

        assertThat(resultsAfter(61)).containsExactly("Unknown[]", "Refused[reason=declined]", "Done[reply=paid]");
    }

    @Test
    void aFakeAnswersCalls() {
        var fake = simulation
                .fake("wallet", WalletRef.class)
                .answer(Wallet.Credit.class, _ -> 7)
                .ignore(Wallet.Hold.class);
        payer().ask(new Payer.Run(fake.ref(), List.of(Step.CREDIT, Step.HOLD)));

        assertThat(resultsAfter(61)).containsExactly("Done[reply=7]", "Unknown[]");
    }

    @Test
    void everyEntryWithCallsOrRepliesHasAMarker() {
        run(Step.HOLD);
        simulation.advance(Duration.ofSeconds(1));
        simulation.close();

        try (var open = journal.open()) {
            var entries = Stream.of("/payer", "/wallet")
                    .flatMap(key -> open.read(key).entries().stream())
                    .map(each -> new String(each.payload(), StandardCharsets.ISO_8859_1))
                    .filter(each -> each.contains("@calls") || each.contains("@requests"));
            assertThat(entries).hasSizeGreaterThan(1).allMatch(each -> each.contains("(Casty with calls and events)"));
        }
    }
}
