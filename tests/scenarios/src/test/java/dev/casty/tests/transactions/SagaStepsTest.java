package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.RequestConflictException;
import dev.casty.saga.Abort;
import dev.casty.saga.GetStatus;
import dev.casty.saga.Resolve;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.tests.transactions.Till.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A step that is a transaction is undone if and only if the transaction was committed. */
class SagaStepsTest {
    private static final long SHOP = 1_000;

    enum Interruption {
        NONE,
        REFUSAL,
        TIMEOUT,
        ABORT,
        RESTART
    }

    @AfterEach
    void removeFault() {
        Till.fault = Fault.NONE;
        Till.refuses = false;
    }

    static List<Arguments> combinations() {
        var all = new ArrayList<Arguments>();
        for (var fault : List.of(Fault.BEFORE_TRANSACTION, Fault.IN_BLOCK, Fault.AFTER_COMMIT)) {
            for (var interruption : Interruption.values()) {
                for (long funds : List.of(0L, 100L)) {
                    all.add(Arguments.of(false, funds, fault, interruption));
                    boolean givesUp = interruption == Interruption.TIMEOUT || interruption == Interruption.ABORT;
                    if (fault != Fault.BEFORE_TRANSACTION || !givesUp) {
                        all.add(Arguments.of(true, funds, fault, interruption));
                    }
                }
            }
        }
        return all;
    }

    @ParameterizedTest
    @MethodSource("combinations")
    void anUndonePurchaseLeavesBothBalancesAsTheyWere(
            boolean isDelegated, long funds, Fault fault, Interruption interruption) {
        Deployment.simulated(1, app -> {
            Till.refuses = interruption == Interruption.REFUSAL;
            order(app, isDelegated, funds, fault);

            switch (interruption) {
                case NONE, REFUSAL -> {}
                case TIMEOUT -> app.sleep().accept(Duration.ofSeconds(10));
                case ABORT -> purchase(app).ask(new Abort("too slow"));
                case RESTART -> app.restart().run();
            }
            removeFault();
            app.sleep().accept(Duration.ofMinutes(5));

            assertThat(phase(app)).isEqualTo(Phase.UNDONE);
            assertThat(app.balances(1, 2)).containsExactly(funds, SHOP);
        });
    }

    /** The step's {@code StepId} declares a request to a service, which an aborted transaction doesn't disprove. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionThatKeepsAbortingIsRetriedBeyondTheTimeout(boolean isDelegated) {
        Deployment.simulated(1, app -> {
            order(app, isDelegated, 100, Fault.IN_BLOCK);
            app.sleep().accept(Duration.ofMinutes(5));
            assertThat(phase(app)).isEqualTo(Phase.RUNNING);
            assertThat(app.system().health().toString()).contains("stuck");

            removeFault();
            app.sleep().accept(Duration.ofMinutes(10));

            assertThat(phase(app)).isEqualTo(Phase.UNDONE);
            assertThat(app.balances(1, 2)).containsExactly(100L, SHOP);
        });
    }

    @Test
    void theUndoOfAStepThatMayNotHaveRunLeavesItsTransactionToAnOperator() {
        Deployment.simulated(1, app -> {
            order(app, true, 100, Fault.BEFORE_TRANSACTION);
            app.sleep().accept(Duration.ofMinutes(5));
            assertThat(phase(app)).isEqualTo(Phase.UNDOING);

            purchase(app).ask(Resolve.skip("payAtTill"));

            assertThat(phase(app)).isEqualTo(Phase.UNDONE);
            assertThat(app.balances(1, 2)).containsExactly(100L, SHOP);
        });
    }

    @ParameterizedTest
    @CsvSource({"NO_ID, 500, use once(id.toString())", "SECOND_TRANSACTION, 400, one step for each transaction"})
    void aTransactionThatARepetitionCantSettleIsRejected(Fault fault, long balance, String advice) {
        Deployment.simulated(1, app -> {
            order(app, true, 500, fault);

            assertThat(Till.rejection).contains(advice);
            assertThat(app.balances(1)).containsExactly(balance);
        });
    }

    @Test
    void aStepThatHasCaughtItsRefusalIsNotRefunded() {
        Deployment.simulated(1, app -> {
            order(app, true, 0, Fault.CATCHES_REFUSAL);
            app.sleep().accept(Duration.ofMinutes(5));

            assertThat(phase(app)).isEqualTo(Phase.UNDOING);
            assertThat(app.balances(1, 2)).containsExactly(0L, SHOP);
        });
    }

    @Test
    void aRetryThatSkipsACommittedTransactionWaitsForAnOperator() {
        Deployment.simulated(1, app -> {
            order(app, true, 100, Fault.AFTER_COMMIT);
            Till.fault = Fault.SKIPS_TRANSACTION;
            app.sleep().accept(Duration.ofMinutes(5));

            assertThat(purchase(app).ask(new GetStatus()).needsOperator()).isTrue();
        });
    }

    @ParameterizedTest
    @CsvSource({"false, NONE", "true, NONE", "false, SKIPS_TRANSACTION", "true, SKIPS_TRANSACTION"})
    void aCrashAfterTheCommitIsSettledByTheTransactionOrByAnOperator(boolean isDelegated, Fault nextRelease) {
        Deployment.simulatedCluster(1, app -> {
            order(app, isDelegated, 100, Fault.HANGS_AFTER_COMMIT);
            Till.fault = nextRelease;
            app.restart().run();

            boolean isRewritten = nextRelease == Fault.SKIPS_TRANSACTION;
            assertThat(purchase(app).ask(new GetStatus()).needsOperator()).isEqualTo(isRewritten);
            assertThat(app.balances(1, 2)).isEqualTo(isRewritten ? List.of(0L, SHOP + 100) : List.of(100L, SHOP));
        });
    }

    @Test
    void aSecondStartIsAConflictOnEveryNode() {
        Deployment.simulatedCluster(1, app -> {
            order(app, true, 100, Fault.NONE);

            IntStream.range(0, 3)
                    .forEach(node -> assertThatThrownBy(() ->
                                    PurchaseRef.of(app.node().apply(node), 1).ask(new Purchase.Order(false)))
                            .hasCauseInstanceOf(IllegalStateException.class)
                            .hasRootCauseInstanceOf(RequestConflictException.class));
        });
    }

    @Test
    void anOperatorRetriesARefusedTransactionPastThePointOfNoReturn() {
        Deployment.simulated(1, app -> {
            var invoice = InvoiceRef.of(app.system(), 1);
            invoice.ask(new Invoice.Issue());
            app.sleep().accept(Duration.ofMinutes(1));
            assertThat(invoice.ask(new GetStatus()).needsOperator()).isTrue();

            app.account(1).ask(new Account.Credit(100));
            invoice.ask(Resolve.retry("collect"));
            app.sleep().accept(Duration.ofMinutes(1));

            assertThat(invoice.ask(new GetStatus()).phase()).isEqualTo(Phase.COMPLETED);
            assertThat(app.balances(1, 2)).containsExactly(0L, 100L);
        });
    }

    @Test
    void aRefusedRefundIsRetriedUntilItSucceeds() {
        Deployment.simulated(1, app -> {
            order(app, true, 100, Fault.AFTER_COMMIT);
            app.account(2).ask(new Account.Debit(SHOP + 100));
            removeFault();
            app.sleep().accept(Duration.ofMinutes(1));
            assertThat(phase(app)).isEqualTo(Phase.UNDOING);

            app.account(2).ask(new Account.Credit(100));
            app.sleep().accept(Duration.ofMinutes(1));

            assertThat(app.balances(1, 2)).containsExactly(100L, 0L);
        });
    }

    @Test
    void aStepThatFailsUntilItsIdHasExpiredDoesNotPayAgain() {
        Deployment.simulated(1, app -> {
            order(app, true, 500, Fault.AFTER_COMMIT);
            app.sleep().accept(Duration.ofDays(2));

            assertThat(app.balances(1, 2)).containsExactly(400L, SHOP + 100);
        });
    }

    private static void order(Deployment app, boolean isDelegated, long funds, Fault fault) {
        app.account(1).ask(new Account.Credit(funds));
        app.account(2).ask(new Account.Credit(SHOP));
        Till.fault = fault;
        purchase(app).ask(new Purchase.Order(isDelegated));
        app.sleep().accept(Duration.ofSeconds(1));
    }

    private static Phase phase(Deployment app) {
        return purchase(app).ask(new GetStatus()).phase();
    }

    private static PurchaseRef purchase(Deployment app) {
        return PurchaseRef.of(app.system(), 1);
    }
}
