package casty.samples.provided;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class PaymentTest {
    // region test
    @Test
    void aChargeGoesToTheCustomersAccount() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var charges = new ArrayList<String>();
            sim.provide(Bank.class, (account, cents) -> {
                charges.add(account + " " + cents);
                return "a receipt";
            });
            PaymentRef payment = sim.system().actor("ada", PaymentRef.spec("DE02"));

            payment.ask(new Payment.Charge(1900));

            assertThat(charges).containsExactly("DE02 1900");
        });
    }
    // endregion test
}
