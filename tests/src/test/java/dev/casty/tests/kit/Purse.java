package dev.casty.tests.kit;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Sensitive;

/** An actor with operations. */
@Actor(methods = true, refusals = Purse.OverdraftException.class)
@Durable
final class Purse {
    static final class OverdraftException extends RuntimeException {
        private static final long serialVersionUID = 1;

        OverdraftException(String message) {
            super(message);
        }
    }

    record Card(String holder, @Sensitive String pan) {}

    long balance;

    @On
    long deposit(long cents, @Sensitive String card) {
        balance += cents;
        return balance;
    }

    /** Its first argument has the name of a method of every operation. */
    @On
    void register(String name, Card owned) {}

    @On
    long withdraw(long cents) {
        if (cents > balance) {
            throw new OverdraftException("only " + balance + " cents are left");
        }
        balance -= cents;
        return balance;
    }

    @On
    void credit(long cents) {
        balance += cents;
    }

    @On
    long pay(PurseRef shop, long cents, PurseContext ctx) {
        long left = withdraw(cents);
        ctx.deliverTo(shop).credit(cents);
        return left;
    }

    @On
    void collect(PurseRef payer, long cents) {
        payer.withdraw(cents);
        balance += cents;
    }

    @On
    long balance() {
        return balance;
    }
}
