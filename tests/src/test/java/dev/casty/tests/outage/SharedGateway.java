package dev.casty.tests.outage;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import java.util.concurrent.CompletionStage;

/** Charges all customers. */
@Actor
final class SharedGateway {
    private final Bank bank;

    SharedGateway(@Provided Bank bank) {
        this.bank = bank;
    }

    @On
    CompletionStage<Customer.Paid> charge(Gateway.Charge charge) {
        return bank.charge(charge.customer());
    }
}
