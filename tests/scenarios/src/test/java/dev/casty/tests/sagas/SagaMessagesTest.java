package dev.casty.tests.sagas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.saga.Cancel;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.tests.sagas.Sale.Option;
import java.time.Duration;
import java.util.Collections;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Test;

/** A message for a saga is handled, refused to a sender that waits, or kept as a dead letter. */
class SagaMessagesTest {
    private static final Sale.Approve APPROVAL = new Sale.Approve("the boss");

    @Test
    void aMessageBeforeTheStartIsHandledAfterItWithoutCreatingTheSaga() {
        Sales.simulate(sales -> {
            sales.sale().send(APPROVAL);
            sales.sim().advance(Duration.ofMinutes(5));
            sales.sim().crash();
            assertThat(SaleRef.find(sales.sim().system(), "1")).isEmpty();
            assertThat(sales.deadLetters()).containsExactly("Sale.Approve");

            assertThat(sales.place(Option.APPROVED).phase()).isEqualTo(Phase.COMPLETED);
            assertThat(sales.deadLetters()).isEmpty();
        });
    }

    @Test
    void aCancellationBeforeTheStartStopsTheFirstStep() {
        Sales.simulate(sales -> {
            sales.sale().send(new Cancel("changed my mind"));

            assertThat(sales.place().reason()).isEqualTo("canceled: changed my mind");
            assertThat(sales.gains()).containsOnly(0);
        });
    }

    @Test
    void aMessageThatIsOlderThanTheRetentionStaysADeadLetter() {
        Sales.simulate(sales -> {
            sales.sale().send(APPROVAL);
            sales.sim().advance(Duration.ofDays(2));

            assertThat(sales.place(Option.APPROVED).step()).isEqualTo("approval");
            assertThat(sales.deadLetters()).hasSize(1);
        });
    }

    @Test
    void aRequestThatWasRefusedBeforeTheStartCanBeRepeatedAfterIt() {
        Sales.simulate(sales -> {
            assertThatThrownBy(() -> sales.sale().once("event").ask(APPROVAL))
                    .hasCauseInstanceOf(NoSuchElementException.class);
            sales.place(Option.APPROVED);
            sales.sale().once("event").ask(APPROVAL);

            assertThat(sales.settled().phase()).isEqualTo(Phase.COMPLETED);
        });
    }

    @Test
    void aStoredMessageWhoseStepIsSkippedBecomesADeadLetter() {
        Sales.simulate(sales -> {
            sales.market().failing.add("buyer");
            sales.place();
            sales.sale().ask(APPROVAL);
            sales.market().failing.clear();

            assertThat(sales.settled().phase()).isEqualTo(Phase.COMPLETED);
            assertThat(sales.deadLetters()).containsExactly("Sale.Approve");
        });
    }

    @Test
    void aLateMessageIsKeptButARepeatedOneIsNot() {
        for (boolean isLate : new boolean[] {true, false}) {
            Sales.simulate(sales -> {
                sales.place(Option.APPROVED);
                if (isLate) {
                    sales.sim().advance(Duration.ofHours(2));
                } else {
                    sales.sale().send(APPROVAL);
                }
                sales.sale().send(APPROVAL);
                sales.settled();

                assertThat(sales.deadLetters()).hasSize(isLate ? 1 : 0);
            });
        }
    }

    @Test
    void aRefusedOrASecondDifferentMessageIsKept() {
        Sales.simulate(sales -> {
            sales.place(Option.APPROVED);
            sales.sale().send(new Sale.Approve("nobody"));
            sales.sale().send(APPROVAL);
            sales.sale().send(new Sale.Approve("the deputy"));
            sales.sale().send(Sale.place());

            assertThat(sales.settled().phase()).isEqualTo(Phase.COMPLETED);
            assertThat(sales.deadLetters()).containsExactlyInAnyOrder("Sale.Approve", "Sale.Approve", "Sale.Place");
        });
    }

    @Test
    void anAwaitMethodThatRefusesTheSagaKeepsItsDeliveries() {
        Sales.simulate(sales -> {
            sales.place(Option.APPROVED);
            sales.sale().ask(new Sale.Approve("an impostor"));

            assertThat(sales.settled().phase()).isEqualTo(Phase.UNDONE);
            assertThat(sales.gains()).containsExactly(0, 0, 0, 1);
        });
    }

    @Test
    void aLateMessageDoesNotCountForTheNextRun() {
        Sales.simulate(sales -> {
            sales.place();
            sales.sale().ask(new Sale.Forget());
            sales.sale().send(APPROVAL);

            assertThat(sales.place(Option.APPROVED).step()).isEqualTo("approval");
        });
    }

    @Test
    void anErasureRemovesTheReasonOfAFailure() {
        Sales.simulate(sales -> {
            sales.sale().send(new Cancel("Ada has moved"));
            assertThat(sales.place().reason()).contains("Ada");

            sales.sim().await(sales.sim().system().inspector().operations().erase("sagas.sale-1"));
            sales.sim().crash();

            assertThat(sales.settled().reason()).isEqualTo("erased");
        });
    }

    @Test
    void anErasureIsIncompleteWhileAMessageIsStored() {
        Sales.simulate(sales -> {
            var operations = sales.sim().system().inspector().operations();
            sales.market().faults.addAll(Collections.nCopies(100, Market.Fault.LOSE_RESPONSE));
            sales.place(Option.INSURED, Option.APPROVED);
            sales.sale().ask(APPROVAL);
            assertThat(sales.sim().await(operations.erase("sagas.sale-1")).isComplete())
                    .isFalse();

            sales.market().faults.clear();
            sales.settled();
            assertThat(sales.sim().await(operations.erase("sagas.sale-1")).isComplete())
                    .isTrue();
        });
    }
}
