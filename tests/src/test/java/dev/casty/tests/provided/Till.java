package dev.casty.tests.provided;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import java.time.Duration;

/** A durable actor with an injected bank and a stored total. */
@Actor
@Durable
final class Till {
    record Pay(int cents) {}

    record Describe() {}

    record Fail() {}

    record PayLater(int cents, Duration delay) {}

    private final Bank bank;
    final String place;
    int paid;

    Till(String place, @Provided Bank bank) {
        this.place = place;
        this.bank = bank;
    }

    @On
    void pay(Pay msg) {
        paid += msg.cents();
    }

    @On
    void payLater(PayLater msg, TillContext ctx) {
        ctx.remind("pay", msg.delay(), new Pay(msg.cents()));
    }

    @On
    String describe(Describe msg) {
        return place + " paid " + paid + " by " + bank.name();
    }

    @On
    void fail(Fail msg) {
        throw new IllegalStateException("as it was told");
    }
}
