package dev.casty.tests.methods;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

@Actor(methods = true, refusals = Rejected.class)
@Durable
@Keyed("method-purse")
final class Purse {
    long balance;

    Purse(String owner) {}

    @On
    long deposit(long cents) {
        balance += cents;
        return balance;
    }

    @On
    long withdraw(long cents) {
        balance -= cents;
        if (balance < 0) {
            throw new Rejected("insufficient funds");
        }
        return balance;
    }

    @On
    long pay(PurseRef shop, long cents, PurseContext ctx) {
        ctx.deliverTo(shop).deposit(cents);
        return withdraw(cents);
    }

    @On
    long payExisting(PurseRef shop, long cents, PurseContext ctx) {
        ctx.deliverToExisting(shop).deposit(cents);
        return withdraw(cents);
    }

    @On
    long balance() {
        return balance;
    }
}
