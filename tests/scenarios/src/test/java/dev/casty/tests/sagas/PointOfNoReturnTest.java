package dev.casty.tests.sagas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.RepairAction;
import dev.casty.saga.Abort;
import dev.casty.saga.Cancel;
import dev.casty.saga.Resolve;
import dev.casty.saga.Resume;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.saga.StepInterceptor;
import dev.casty.tests.sagas.Market.Fault;
import dev.casty.tests.sagas.Sale.Option;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A saga that can go neither forward nor back waits for an operator, and says so. */
class PointOfNoReturnTest {
    @Test
    void aFailurePastThePointWaitsVisiblyThroughARestart() {
        Sales.simulate(sales -> {
            sales.market().faults.add(Fault.REFUSE);
            assertThat(sales.place(Option.RECEIPT).reason())
                    .isEqualTo("waits for an operator: receipt was refused: the offer has expired");
            assertThatThrownBy(() -> sales.sale().ask(new Abort("stuck"))).hasMessageContaining("no longer");
            assertThat(sales.sale().ask(new Resume()).needsOperator()).isTrue();

            sales.sim().crash();
            sales.sim().advance(Duration.ofHours(1));
            assertThat(sales.sim().system().health().toString()).contains("sagas that wait for an operator: 1");
            assertThat(sales.deadLetters()).containsExactly("Resolve");
            assertThat(sales.gains()).containsExactly(-100, 90, 10, 0);

            assertThat(sales.sale().ask(Resolve.skip("receipt")).phase()).isEqualTo(Phase.COMPLETED);
            sales.settled();
            assertThat(sales.sim().system().health().reasons()).isEmpty();
            assertThat(sales.deadLetters()).isEmpty();
        });
    }

    @Test
    void aRetryRepeatsOnlyTheRefusedCalls() {
        Sales.simulate(sales -> {
            sales.market().closed.add("broker");
            assertThat(sales.place().needsOperator()).isTrue();
            sales.sale().ask(Resolve.retry("credit"));
            assertThat(sales.settled().needsOperator()).isTrue();

            sales.market().closed.clear();
            sales.sim()
                    .await(sales.sim()
                            .system()
                            .inspector()
                            .operations()
                            .repair(RepairAction.RESEND, EffectFilter.all()));

            assertThat(sales.settled().phase()).isEqualTo(Phase.COMPLETED);
            assertThat(sales.gains()).containsExactly(-100, 90, 10, 0);
        });
    }

    @Test
    void aFinalStepWithoutAnyEffectUndoesTheSaga() {
        Sales.simulate(sales -> {
            sales.market().closed.addAll(List.of("seller", "broker"));

            assertThat(sales.place().phase()).isEqualTo(Phase.UNDONE);
            assertThat(sales.gains()).containsOnly(0);
        });
    }

    @Test
    void anOperatorDecidesAboutAFinalStepThatMayHaveTakenEffect() {
        Sales.simulate(sales -> {
            sales.market().faults.addAll(List.of(Fault.LOSE_RESPONSE, Fault.REFUSE));
            assertThat(sales.place(Option.SHIPPED).needsOperator()).isTrue();
            assertThatThrownBy(() -> sales.sale().ask(new Cancel("slow")))
                    .hasMessageContaining("may have taken effect");
            assertThatThrownBy(() -> sales.sale().ask(Resolve.skip("debit"))).hasMessageContaining("not at the step");

            sales.sale().ask(Resolve.undo("ship"));

            assertThat(sales.settled().phase()).isEqualTo(Phase.UNDONE);
            assertThat(sales.gains()).containsOnly(0);
        });
    }

    @Test
    void anUndoMethodCanBeSkippedOnlyOnceItHasFailed() {
        Sales.simulate(sales -> {
            sales.sim().provide(StepInterceptor.class, (id, isUndo) -> {
                if (isUndo) {
                    throw new IllegalStateException("the service is down");
                }
            });
            sales.place(Option.APPROVED);
            sales.sim().slowDisk(Duration.ofMillis(2), Duration.ofMillis(2));
            sales.sale().send(new Cancel("not approved"));
            assertThatThrownBy(() -> sales.sale().ask(Resolve.skip("debit"))).hasMessageContaining("hasn't failed");

            sales.settled();
            assertThat(sales.sale().ask(Resolve.skip("debit")).phase()).isEqualTo(Phase.UNDONE);
        });
    }

    @Test
    void aFailingUndoMethodCanBeSkippedWhileTheSagaIsEvicted() {
        Sales.simulate(sales -> {
            sales.sim().memoryBudget(1).provide(StepInterceptor.class, (id, isUndo) -> {
                if (isUndo) {
                    throw new IllegalStateException("the service is down");
                }
            });
            sales.place(Option.APPROVED);
            sales.sale().send(new Cancel("not approved"));
            sales.sim().slowDisk(Duration.ofMillis(2), Duration.ofMillis(2));
            sales.sim().advance(Duration.ofMinutes(10));

            assertThat(sales.sale().ask(Resolve.skip("debit")).phase()).isEqualTo(Phase.UNDONE);
        });
    }

    @Test
    void aDeclaredPointRefusesACancellationOnceItsCallsAreMade() {
        Sales.simulate(sales -> {
            sales.market().failing.add("seller");
            sales.place();

            assertThatThrownBy(() -> sales.sale().ask(new Cancel("slow")))
                    .hasMessageContaining("may have taken effect");
        });
    }

    @Test
    void aStepIsNotRetriedIfItsResultMethodHasRejectedACall() {
        Sales.simulate(sales -> {
            sales.market().closed.add("broker");
            sales.place(Option.DISPUTED);

            assertThatThrownBy(() -> sales.sale().ask(Resolve.retry("credit"))).hasMessageContaining("safely");
        });
    }

    @Test
    void aRefusedRefundCanBeRetried() {
        Sales.simulate(sales -> {
            sales.place(Option.APPROVED);
            sales.market().closed.add("buyer");
            sales.sale().ask(new Cancel("not approved"));
            assertThat(sales.settled().reason()).startsWith("waits for an operator: undoing debit was refused");

            sales.market().closed.clear();
            sales.sale().ask(Resolve.retry("debit"));

            assertThat(sales.settled().reason()).isEqualTo("canceled: not approved");
            assertThat(sales.gains()).containsOnly(0);
        });
    }
}
