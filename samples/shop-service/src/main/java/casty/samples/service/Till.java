package casty.samples.service;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;

/** Charges one customer's card. If the bank is down, its exception makes Casty retry the charge. */
@Actor
@Keyed("till")
final class Till {
    record Charge(int cents) {}

    private final String customer;
    private final Bank bank;

    Till(String customer, @Provided Bank bank) {
        this.customer = customer;
        this.bank = bank;
    }

    @On
    String charge(Charge charge, TillContext ctx) {
        try {
            return bank.charge(ctx.deliveryId().orElseThrow(), customer, charge.cents());
        } catch (RefusedException declined) {
            ctx.refuse(declined);
            return "";
        }
    }
}
