package casty.samples.testing.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.testkit.CastyTest;
import dev.casty.testkit.Simulation;

/** A customer gets no reply because of a crash, and pays again. */
class DoubleCharge {
    // region test
    @CastyTest(seeds = 1000)
    void anOrderIsChargedOnce(Simulation sim) {
        var bank = sim.fake("bank", BankRef.class).answer(Bank.Charge.class, charge -> new Bank.Receipt(1));
        sim.actor("order", OrderRef.spec(bank.ref())).send(new Order.Pay());
        sim.runPartly();
        sim.crash();
        sim.actor("order", OrderRef.spec(bank.ref())).ask(new Order.Pay());

        assertThat(bank.received(Bank.Charge.class)).hasSize(1);
    }
    // endregion test
}
