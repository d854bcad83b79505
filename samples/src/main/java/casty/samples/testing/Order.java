package casty.samples.testing;

import dev.casty.Recipient;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

// region order
/** Charges the bank, and then notifies the warehouse. */
@Actor
@Durable
final class Order {
    record Pay(int cents) {}

    record IsPaid() {}

    record Paid(String order) {}

    final String number;
    final BankRef bank;
    final Recipient<Paid> warehouse;
    boolean isPaid;

    Order(String number, BankRef bank, Recipient<Paid> warehouse) {
        this.number = number;
        this.bank = bank;
        this.warehouse = warehouse;
    }

    @On
    void pay(Pay payment) {
        bank.ask(new Bank.Charge(number, payment.cents()));
        isPaid = true;
        warehouse.send(new Paid(number));
    }

    @On
    boolean isPaid(IsPaid query) {
        return isPaid;
    }
}
// endregion order
