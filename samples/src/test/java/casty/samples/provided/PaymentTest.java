package casty.samples.provided;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class PaymentTest {
    // region test
    @Test
    void aChargeHasAnIdempotencyKey() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var charges = new ArrayList<String>();
            sim.provide(Bank.class, (key, account, cents) -> {
                charges.add(key + ": " + cents);
                return "a receipt";
            });
            PaymentRef payment = sim.system().actor("ada", PaymentRef.spec("DE02"));

            payment.once("order-17").ask(new Payment.Charge(1900));

            assertThat(charges).containsExactly("DE02/order-17: 1900");
        });
    }
    // endregion test
}
