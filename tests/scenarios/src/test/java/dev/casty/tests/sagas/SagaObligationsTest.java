package dev.casty.tests.sagas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.saga.Abort;
import dev.casty.saga.Cancel;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.tests.sagas.Market.Fault;
import dev.casty.tests.sagas.Sale.Option;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A saga undoes what may have happened, and nothing else. */
class SagaObligationsTest {
    @Test
    void aDebitThatNeverRanIsNotRefundedAfterAnAbort() {
        Sales.simulate(sales -> {
            sales.sim().slowDisk(Duration.ofMillis(2), Duration.ofMillis(2));
            sales.sale().send(Sale.place());
            sales.sale().ask(new Abort("a mistake"));

            assertThat(sales.settled().phase()).isEqualTo(Phase.UNDONE);
            assertThat(sales.gains()).containsOnly(0);
            assertThat(sales.deadLetters()).isEmpty();
        });
    }

    @Test
    void aDebitThatNeverRanIsNotRefundedAfterAnOutage() {
        Sales.simulate(sales -> {
            sales.sim().slowDisk(Duration.ofMillis(2), Duration.ofMillis(2));
            sales.sale().ask(Sale.place());
            sales.sim().setClock(Duration.ofMinutes(20));
            sales.sim().crash();

            assertThat(sales.settled().reason()).isEqualTo("debit timed out");
            assertThat(sales.gains()).containsOnly(0);
        });
    }

    @Test
    void aCallThatKeepsFailingIsWithdrawnAndNotRefunded() {
        for (var options : List.of(new Option[0], new Option[] {Option.DEADLINE})) {
            Sales.simulate(sales -> {
                sales.market().failing.add("buyer");
                sales.place(options);

                assertThat(sales.after(Duration.ofMinutes(10)).phase()).isEqualTo(Phase.UNDONE);
                sales.market().failing.clear();
                sales.settled();
                assertThat(sales.gains()).containsOnly(0);
            });
        }
    }

    @Test
    void aCallOutsideAStepDoesNotCountAsItsEffect() {
        Sales.simulate(sales -> {
            sales.sim().slowDisk(Duration.ofMillis(2), Duration.ofMillis(2));
            TillRef.of(sales.sim().system(), "buyer").ask(new Till.Change(-1_000));

            assertThat(sales.place(Option.NUMBERED).phase()).isEqualTo(Phase.UNDONE);
            assertThat(sales.gains()).containsExactly(-1_000, 0, 0, 0);
        });
    }

    @Test
    void anUndoThatWaitsForACallOutsideTheStepsIsReported() {
        Sales.simulate(sales -> {
            sales.market().failing.add("reviewer");
            sales.place(Option.INSURED, Option.APPROVED);
            sales.sale().ask(new Sale.Review());
            assertThat(sales.after(Duration.ofHours(2)).phase()).isEqualTo(Phase.UNDOING);
            assertThat(sales.sim().system().health().toString()).contains("sagas that wait for an operator: 1");

            sales.market().failing.clear();
            assertThat(sales.settled().phase()).isEqualTo(Phase.UNDONE);
            assertThat(sales.gains()).containsOnly(0);
        });
    }

    @Test
    void aRefusedCallOutsideAStepFailsTheStepThatWaitsForIt() {
        Sales.simulate(sales -> {
            sales.market().failing.add("register");
            sales.market().closed.add("register");
            sales.place(Option.NUMBERED);
            sales.market().failing.clear();

            assertThat(sales.settled().phase()).isEqualTo(Phase.UNDONE);
            assertThat(sales.gains()).containsOnly(0);
        });
    }

    @Test
    void aResultMethodFailsItsStepWhichIsThenUndone() {
        Sales.simulate(sales -> {
            assertThat(sales.place(Option.DOUBTED).reason()).isEqualTo("debit was refused: it looks like fraud");
            assertThat(sales.gains()).containsOnly(0);
        });
    }

    @Test
    void aRefusedFirstAttemptIsRolledBackAndNotUndone() {
        Sales.simulate(sales -> {
            sales.market().faults.add(Fault.REFUSE);

            assertThat(sales.place(Option.BONUS).phase()).isEqualTo(Phase.UNDONE);
            assertThat(sales.market().requests).containsExactly("sagas.sale-1/bonus");
            assertThat(sales.gains()).containsOnly(0);
        });
    }

    @Test
    void aStepThatRefusesThroughItsContextLeavesNoDelivery() {
        Sales.simulate(sales -> {
            assertThat(sales.place(Option.BONUS, Option.DECLINED).phase()).isEqualTo(Phase.UNDONE);
            assertThat(sales.gains()).containsOnly(0);
        });
    }

    @Test
    void aRefusalAfterALostResponseUndoesOnlyTheExternalWork() {
        Sales.simulate(sales -> {
            sales.market().faults.addAll(List.of(Fault.LOSE_RESPONSE, Fault.REFUSE));

            assertThat(sales.place(Option.BONUS).phase()).isEqualTo(Phase.UNDONE);
            assertThat(sales.market().requests).endsWith("sagas.sale-1/bonus/undo");
            assertThat(sales.market().booked).isEmpty();
            assertThat(sales.gains()).containsOnly(0);
            assertThat(sales.deadLetters()).containsExactly("Till.Change");
        });
    }

    /** The step's {@code StepId} declares external work, so not even the refusal of its first attempt is trusted. */
    @Test
    void aRefusedCallToAnExternalSystemIsUndone() {
        for (var faults : List.of(List.of(Fault.REFUSE), List.of(Fault.LOSE_RESPONSE, Fault.REFUSE))) {
            Sales.simulate(sales -> {
                sales.market().faults.addAll(faults);

                assertThat(sales.place(Option.GATEWAY).reason()).isEqualTo("charge was refused: the offer has expired");
                assertThat(sales.market().booked).isEmpty();
                assertThat(sales.market().requests).hasSize(faults.size() + 1).endsWith("sagas.sale-1/charge/undo");
            });
        }
    }

    @Test
    void aHandlerCannotDeleteASagaThatOwesAnUndo() {
        Sales.simulate(sales -> {
            sales.place(Option.APPROVED);
            assertThatThrownBy(() -> sales.sale().ask(new Sale.Forget())).hasMessageContaining("half done");

            sales.sale().ask(new Cancel("forget me"));
            sales.settled();
            sales.sale().ask(new Sale.Forget());
            assertThat(SaleRef.find(sales.sim().system(), "1")).isEmpty();
            assertThat(sales.gains()).containsOnly(0);
        });
    }

    @Test
    void anOptionalStepThatFailsIsUndoneBeforeTheSagaContinues() {
        Sales.simulate(sales -> {
            sales.market().faults.addAll(List.of(Fault.LOSE_RESPONSE, Fault.REFUSE));

            assertThat(sales.place(Option.INSURED).completed()).containsExactly("debit", "credit");
            assertThat(sales.market().booked).isEmpty();
        });
    }

    @Test
    void theDeliveriesOfStepsAndUndoMethodsAreNotGivenUp() {
        Sales.simulate(sales -> {
            sales.market().failing.add("club");
            sales.place(Option.BONUS, Option.APPROVED);
            sales.market().failing.clear();
            sales.settled();
            assertThat(sales.gains()).containsExactly(-100, 0, 0, 5);

            sales.market().failing.add("club");
            sales.sale().ask(new Cancel("not approved"));
            sales.settled();
            sales.market().failing.clear();
            sales.settled();
            assertThat(sales.gains()).containsOnly(0);
        });
    }

    @Test
    void aFailingConditionDoesNotRepeatThePreviousStep() {
        Sales.simulate(sales -> {
            assertThat(sales.place(Option.INSURED, Option.BROKEN).step()).isEqualTo("ship");
            assertThat(sales.market().requests).hasSize(1);
            assertThat(sales.sim().system().health().reasons()).isNotEmpty();

            sales.sale().ask(new Cancel("it is stuck"));
            assertThat(sales.after(Duration.ofSeconds(1)).phase()).isEqualTo(Phase.UNDONE);
        });
    }

    @Test
    void eachRunUnderAKeyHasItsOwnStepIds() {
        Sales.simulate(sales -> {
            for (int run = 0; run < 3; run++) {
                sales.place(Option.INSURED);
                sales.sim().advance(Duration.ofDays(40));
                sales.sim().crash();
                assertThat(SaleRef.find(sales.sim().system(), "1")).isEmpty();
            }
            assertThat(sales.market().requests)
                    .containsExactly("sagas.sale-1/insure", "sagas.sale-1/2/insure", "sagas.sale-1/3/insure");
        });
    }
}
