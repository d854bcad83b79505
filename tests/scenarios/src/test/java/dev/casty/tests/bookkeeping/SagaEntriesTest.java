package dev.casty.tests.bookkeeping;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.saga.GetResult;
import dev.casty.testkit.Simulation;
import org.junit.jupiter.api.Test;

/** Counts the entries and the commits of a saga with two steps. */
@Slow
class SagaEntriesTest {
    private final RecordingJournal journal = new RecordingJournal();

    private static TransferRef start(Simulation simulation) {
        simulation.slowDisk(ofMillis(10), ofMillis(10));
        var transfer = TransferRef.of(simulation.system(), 1);
        transfer.send(new Transfer.Order(1, 2));
        return transfer;
    }

    private static long balanceOf(Simulation simulation, long wallet) {
        return WalletRef.of(simulation.system(), wallet).ask(new Wallet.Balance());
    }

    @Test
    void aStepThatOnlyCallsActorsSharesTheCommitThatStartsIt() {
        Simulation.run(1, journal, simulation -> {
            var transfer = start(simulation);
            simulation.advance(ofSeconds(1));

            transfer.ask(new GetResult());
            assertThat(journal.changesOf(transfer.path())).hasSize(5);
            assertThat(journal.partsOf(transfer.path()).hasMarks())
                    .as("no trigger was sent, which would have had to wait for its commit")
                    .isFalse();
        });
    }

    @Test
    void aStepThatCallsAMethodOfAPersistedValueWaitsForItsStartToBeDurable() {
        Simulation.run(1, journal, simulation -> {
            simulation.slowDisk(ofSeconds(1), ofSeconds(1));
            CardPaymentRef.of(simulation.system(), 1).send(new CardPayment.Card(1));

            simulation.advance(ofMillis(900));
            assertThat(CardPayment.Card.CHARGES).hasValue(0);
            simulation.advance(ofMillis(200));
            assertThat(CardPayment.Card.CHARGES).hasValue(1);
        });
    }

    @Test
    void anEndedSagaClosesAllChannelsWithOneEntryAndIsNotWoken() {
        Simulation.run(1, journal, simulation -> {
            var transfer = start(simulation);
            for (int second = 0; second < 12; second++) {
                simulation.advance(ofSeconds(1));
                WalletRef.of(simulation.system(), 1).ask(new Wallet.Change(1));
                WalletRef.of(simulation.system(), 2).ask(new Wallet.Change(1));
            }
            simulation.advance(ofMinutes(5));

            assertThat(journal.changesOf(transfer.path())).hasSize(6);
            assertThat(journal.changesOf("wallet-1")).hasSize(1 + 12);
            assertThat(journal.changesOf("wallet-2")).hasSize(1 + 12);
            assertThat(journal.partsOf(transfer.path()).outbox().sequences()).isEmpty();
            assertThat(journal.woken).isEmpty();
        });
    }

    @Test
    void eachStepTakesEffectOnceDespiteACrashAtAnyCommit() {
        Simulation.crashAtEveryCommit(SagaEntriesTest::start, ofSeconds(30), simulation -> {
            simulation.advance(ofMinutes(1));
            TransferRef.of(simulation.system(), 1).ask(new Transfer.Order(1, 2));
            simulation.advance(ofMinutes(1));

            assertThat(balanceOf(simulation, 1)).isEqualTo(-1);
            assertThat(balanceOf(simulation, 2)).isOne();
        });
    }
}
