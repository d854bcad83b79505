package dev.casty.tests.transactions;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** An account that is passivated almost at once, and is deleted when it is emptied. */
@Actor(refusals = InsufficientFunds.class)
@Durable
@Keyed(value = "tx_jar", idle = "50ms")
final class Jar {
    record Put(long cents) {}

    record Take(long cents) {}

    record Pay(int to, long cents) {}

    record Empty() {}

    record Count() {}

    long balance;

    Jar(int number) {}

    @On
    void put(Put put) {
        balance += put.cents();
    }

    @On
    long take(Take take) {
        if (take.cents() > balance) {
            throw new InsufficientFunds(take.cents() - balance);
        }
        return balance -= take.cents();
    }

    @On
    long pay(Pay pay, JarContext ctx) {
        long left = take(new Take(pay.cents()));
        ctx.deliverTo(JarRef.of(ctx, pay.to())).send(new Put(pay.cents()));
        return left;
    }

    @On
    long empty(Empty order, JarContext ctx) {
        ctx.deleteState();
        return balance;
    }

    @On
    long count(Count question) {
        return balance;
    }
}
