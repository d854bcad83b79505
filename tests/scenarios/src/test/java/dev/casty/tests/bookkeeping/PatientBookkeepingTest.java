package dev.casty.tests.bookkeeping;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.journal.Entry;
import dev.casty.runtime.durable.parts.Outbox;
import dev.casty.testkit.Simulation;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the bookkeeping of an actor in regular use waits for its next change, and delays nothing else. */
@Slow
class PatientBookkeepingTest {
    private static final int SAVERS = 10;

    private final RecordingJournal journal = new RecordingJournal();

    private static SaverRef saver(Simulation simulation, long id) {
        return SaverRef.of(simulation.system(), id);
    }

    private Outbox storedOutbox(Simulation simulation) {
        return journal.partsOf(saver(simulation, 0).path()).outbox();
    }

    /** Uses each account every 12 s. The even ones pay, each time to another odd one. */
    private static void pay(Simulation simulation, int rounds) {
        for (int round = 0; round < rounds; round++) {
            for (int payer = 0; payer < SAVERS; payer += 2) {
                saver(simulation, payer).ask(new Saver.Pay((payer + 2L * round + 1) % SAVERS));
            }
            simulation.advance(ofSeconds(12));
        }
    }

    /** Runs a test 12 s after saver 0 has paid saver 9. */
    private void whileWaiting(Consumer<Simulation> test) {
        journal.extendsHolds = true;
        Simulation.run(1, journal, simulation -> {
            pay(simulation, 5);
            assertThat(storedOutbox(simulation).pending()).isOne();
            test.accept(simulation);
        });
    }

    @Test
    void aTransferTakesTwoEntriesIfEachAccountIsUsedEvery12Seconds() {
        whileWaiting(simulation -> {
            journal.writes.clear();

            pay(simulation, 20);

            assertThat(journal.writes).hasSize(2 * 100);
            assertThat(journal.woken).isEmpty();
        });
    }

    @Test
    void nothingWaitsInAJournalThatCannotExtendALease() {
        Simulation.run(1, journal, simulation -> {
            pay(simulation, 5);

            assertThat(storedOutbox(simulation).sequences()).isEmpty();
        });
    }

    @Test
    void theWaitEndsAfterAMinute() {
        whileWaiting(simulation -> {
            simulation.advance(ofSeconds(49));

            assertThat(storedOutbox(simulation).sequences()).isEmpty();
            assertThat(journal.woken).isEmpty();
        });
    }

    @Test
    void aCrashCreditsNothingTwice() {
        whileWaiting(simulation -> {
            simulation.crash();
            simulation.advance(ofSeconds(6));

            assertThat(storedOutbox(simulation).sequences()).isEmpty();
            assertThat(saver(simulation, 9).ask(new Saver.Balance())).isEqualTo(5);
        });
    }

    @Test
    void theConfirmationOfANonDurableReceiverDoesNotWait() {
        whileWaiting(simulation -> {
            saver(simulation, 0).send(new Saver.PayOutside(simulation.system().actor("till", TillRef.spec())));
            simulation.advance(ofSeconds(9));

            assertThat(storedOutbox(simulation).sequences()).isEmpty();
        });
    }

    @Test
    void theClosingForARarelyUsedReceiverDoesNotWait() {
        whileWaiting(simulation -> {
            saver(simulation, 0).ask(new Saver.Pay(100));
            simulation.advance(ofSeconds(9));

            assertThat(storedOutbox(simulation).sequences()).isEmpty();
        });
    }

    @Test
    void aPatientReceiverDoesNotDelayAnotherSender() {
        whileWaiting(simulation -> {
            saver(simulation, 100).ask(new Saver.Pay(0));
            simulation.advance(ofSeconds(9));

            assertThat(journal.partsOf(saver(simulation, 100).path()).outbox().sequences())
                    .isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 9})
    void aDeletionOfEitherSideLeavesNoTombstone(long id) {
        whileWaiting(simulation -> {
            saver(simulation, id).send(new Saver.Delete());
            simulation.advance(ofSeconds(1));

            assertIsGone(saver(simulation, id));
        });
    }

    @Test
    void aDeliveryThatDeletesItsReceiverDoesNotWait() {
        whileWaiting(simulation -> {
            saver(simulation, 2).send(new Saver.PayOff(0));
            simulation.advance(ofSeconds(9));

            assertIsGone(saver(simulation, 0));
        });
    }

    private void assertIsGone(SaverRef saver) {
        assertThat(journal.writes)
                .filteredOn(each -> each.key().equals(saver.path()))
                .extracting(RecordingJournal.Write::kind)
                .endsWith(Entry.Kind.DELETION);
    }

    @Test
    void anErasureEndsTheWait() {
        whileWaiting(simulation -> {
            saver(simulation, 0).send(new Saver.Erase());
            simulation.advance(ofSeconds(1));

            assertThat(storedOutbox(simulation).sequences()).isEmpty();
        });
    }

    @Test
    void anOperatorFindsNoPendingEffectToErase() {
        whileWaiting(simulation -> {
            var erased = simulation.await(
                    simulation.system().inspector().operations().erase("saver-0"));

            assertThat(erased.problems()).isEmpty();
            assertThat(storedOutbox(simulation).sequences()).isEmpty();
        });
    }

    @Test
    void aReminderIsPunctual() {
        whileWaiting(simulation -> {
            saver(simulation, 0).ask(new Saver.Pay(1));
            saver(simulation, 0).send(new Saver.RemindAfter(ofSeconds(33)));
            simulation.advance(ofMillis(33_100));

            assertThat(saver(simulation, 0).ask(new Saver.Balance())).isEqualTo(94);
        });
    }
}
