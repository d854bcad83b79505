package casty.samples.testing.bugs;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

/**
 * An order that should be charged once. The bug: if the process dies right after the charge, the charge is not recorded
 * and a retry repeats it.
 */
@Actor
@Durable
final class Order {
    record Pay() {}

    final BankRef bank;
    boolean isPaid;

    Order(BankRef bank) {
        this.bank = bank;
    }

    @On
    void pay(Pay request) {
        if (!isPaid) {
            bank.ask(new Bank.Charge(20));
            isPaid = true;
        }
    }
}
