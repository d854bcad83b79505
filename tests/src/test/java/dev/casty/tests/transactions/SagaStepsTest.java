package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.saga.Abort;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.tests.transactions.Purchase.Fault;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A step that is a transaction is undone if and only if the transaction was committed. */
class SagaStepsTest {
    enum Interruption {
        NONE,
        TIMEOUT,
        ABORT,
        RESTART
    }

    @ParameterizedTest
    @CsvSource({
        "0, BEFORE_COMMIT, NONE",
        "0, BEFORE_COMMIT, TIMEOUT",
        "0, BEFORE_COMMIT, ABORT",
        "0, BEFORE_COMMIT, RESTART",
        "100, BEFORE_COMMIT, TIMEOUT",
        "100, BEFORE_COMMIT, ABORT",
        "100, AFTER_COMMIT, NONE",
        "100, AFTER_COMMIT, TIMEOUT",
        "100, AFTER_COMMIT, ABORT",
        "100, AFTER_COMMIT, RESTART"
    })
    void anUndonePurchaseLeavesBothBalancesAsTheyWere(long funds, Fault fault, Interruption interruption) {
        Deployment.simulated(1, app -> {
            app.account(1).ask(new Account.Credit(funds));
            app.account(2).ask(new Account.Credit(1_000));
            Purchase.fault = fault;
            purchase(app).ask(new Purchase.Order());
            app.sleep().accept(Duration.ofSeconds(1));

            switch (interruption) {
                case NONE -> {}
                case TIMEOUT -> app.sleep().accept(Duration.ofSeconds(10));
                case ABORT -> purchase(app).ask(new Abort("too slow"));
                case RESTART -> app.restart().run();
            }
            Purchase.fault = Fault.NONE;
            app.sleep().accept(Duration.ofMinutes(5));

            assertThat(purchase(app).ask(new GetStatus()).phase()).isEqualTo(Phase.UNDONE);
            assertThat(app.balances(1, 2)).containsExactly(funds, 1_000L);
        });
    }

    private static PurchaseRef purchase(Deployment app) {
        return PurchaseRef.of(app.system(), 1);
    }
}
