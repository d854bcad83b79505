package dev.casty.tests.deliveries;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Retry;

/** Sums up the charges of all buyers, and confirms each with a delivery. */
@Actor
@Durable
final class Bank {
    record Charge(int number, int amount, BuyerRef buyer) {}

    record Look() {}

    /** How many more times a charge of 13 fails. Static, so that it is not rolled back with the state. */
    static volatile int failures;

    static final int UNLUCKY = 13;

    int total;

    @On
    @Retry(maxAttempts = 3)
    void charge(Charge charge, BankContext ctx) {
        total += charge.amount();
        ctx.deliverTo(charge.buyer()).send(new Buyer.Paid(charge.number(), charge.amount()));
        if (charge.amount() == UNLUCKY && failures > 0) {
            failures--;
            throw new IllegalStateException("no luck");
        }
    }

    @On
    int look(Look question) {
        return total;
    }
}
