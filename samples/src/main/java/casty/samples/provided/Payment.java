package casty.samples.provided;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;

// region payment
/** Charges one customer's account through the injected bank client. */
@Actor
@Durable
final class Payment {
    record Charge(int cents) {}

    record GetTotal() {}

    private final String account;
    private final Bank bank;
    int total;

    Payment(String account, @Provided Bank bank) {
        this.account = account;
        this.bank = bank;
    }

    @On
    String charge(Charge order, PaymentContext ctx) {
        String key = account + "/" + ctx.requestId().orElseThrow();
        total += order.cents();
        return bank.charge(key, account, order.cents());
    }

    @On
    int total(GetTotal query) {
        return total;
    }
}
// endregion payment
