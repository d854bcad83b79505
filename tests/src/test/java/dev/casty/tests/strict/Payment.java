package dev.casty.tests.strict;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;

/** A durable actor with a service. It changes none of its fields. */
@Actor(refusals = IllegalArgumentException.class)
@Durable
@Keyed("payment")
final class Payment {
    record Charge() {}

    record Refund() {}

    private final String customer;
    private final Script cards;

    Payment(String customer, @Provided Script cards) {
        this.customer = customer;
        this.cards = cards;
    }

    @On
    void charge(Charge order) {
        cards.charge(customer);
    }

    @On
    void refund(Refund order) {
        cards.charges.remove(customer);
    }
}
