package dev.casty.benchmarks.testing;

import dev.casty.Recipient;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** An order that charges the bank and then notifies the warehouse. */
@Actor
final class Order {
    record Pay(int cents) {}

    record Paid(int receipt) {}

    final BankRef bank;
    final Recipient<Paid> warehouse;

    Order(BankRef bank, Recipient<Paid> warehouse) {
        this.bank = bank;
        this.warehouse = warehouse;
    }

    @On
    void pay(Pay payment) {
        warehouse.send(new Paid(bank.ask(new Bank.Charge(payment.cents())).number()));
    }
}
