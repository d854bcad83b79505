package casty.samples.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorFailedException;
import dev.casty.SystemEvent.ActorFailed;
import dev.casty.SystemEvent.ActorRestarted;
import dev.casty.journal.JournalFullException;
import dev.casty.testkit.CastyTest;
import dev.casty.testkit.Fake;
import dev.casty.testkit.Probe;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;

class OrderTest {
    // region before
    Fake<BankRef> bank;
    Probe<Order.Paid> warehouse;
    OrderRef order;

    @BeforeEach
    void begin(Simulation sim) {
        bank = sim.fake("bank", BankRef.class).answer(Bank.Charge.class, charge -> new Bank.Receipt(charge.order()));
        warehouse = sim.probe(Order.Paid.class);
        order = sim.actor("order-7", OrderRef.spec("7", bank.ref(), warehouse));
    }
    // endregion before

    // region fake
    @CastyTest
    void aPaidOrderIsPacked(Simulation sim) {
        order.send(new Order.Pay(1999));

        bank.expect(new Bank.Charge("7", 1999));
        warehouse.expect(new Order.Paid("7"));
        warehouse.expectNothing(Duration.ofDays(1));
    }
    // endregion fake

    // region failure
    @CastyTest
    void aDeclinedOrderIsNotPacked(Simulation sim) {
        bank.answer(Bank.Charge.class, charge -> {
            throw new IllegalStateException("insufficient funds");
        });

        order.send(new Order.Pay(1999));

        assertThat(sim.events().expect(ActorFailed.class).cause()).hasRootCauseMessage("insufficient funds");
        sim.events().expect(ActorRestarted.class);
        warehouse.expectNothing(Duration.ofDays(1));
        assertThat(order.ask(new Order.IsPaid())).isFalse();
    }
    // endregion failure

    // region silence
    @CastyTest
    void aPaymentFailsIfTheBankTimesOut(Simulation sim) {
        bank.ignore(Bank.Charge.class);

        assertThatThrownBy(() -> order.ask(new Order.Pay(1999), Duration.ofMinutes(1)))
                .isInstanceOf(ActorFailedException.class)
                .hasMessageContaining("did not answer");
    }
    // endregion silence

    // region disk
    @CastyTest
    void anOrderIsPackedOnlyOnceItIsDurable(Simulation sim) {
        sim.fillDisk(true);
        assertThatThrownBy(() -> order.ask(new Order.Pay(1999))).hasRootCauseInstanceOf(JournalFullException.class);
        warehouse.expectNothing(Duration.ofMinutes(1));

        sim.fillDisk(false);
        order.ask(new Order.Pay(1999));
        warehouse.expect(new Order.Paid("7"));
    }
    // endregion disk
}
