package dev.casty.tests.outage;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import java.util.concurrent.CompletionStage;

/** Charges one customer. */
@Actor
@Keyed("gateway")
final class Gateway {
    record Charge(String customer) {}

    private final Bank bank;

    Gateway(String customer, @Provided Bank bank) {
        this.bank = bank;
    }

    @On
    CompletionStage<Customer.Paid> charge(Charge charge) {
        return bank.charge(charge.customer());
    }
}
