package dev.casty.postgres;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.time.Duration;

/** Moves money in each way that involves a second turn: a delivery, a blocking ask and a reminder. */
@Actor
@Durable
@Keyed("purse")
final class Purse {
    record Credit(long cents) {}

    record Pay(int to, long cents) {}

    record PayNow(int to, long cents) {}

    record CreditLater(long cents) {}

    record Balance() {}

    record Reads() {}

    long balance;
    transient int reads;

    Purse(int number) {}

    @On
    void credit(Credit credit) {
        balance += credit.cents();
    }

    @On
    long pay(Pay order, PurseContext ctx) {
        ctx.deliverTo(PurseRef.of(ctx.system(), order.to())).send(new Credit(order.cents()));
        return balance -= order.cents();
    }

    @On
    long payNow(PayNow order, PurseContext ctx) {
        PurseRef.of(ctx.system(), order.to()).ask(new Credit(order.cents()), Eventually.LIMIT);
        return balance -= order.cents();
    }

    @On
    void creditLater(CreditLater order, PurseContext ctx) {
        ctx.remind("credit", Duration.ofSeconds(1), new Credit(order.cents()));
    }

    @On
    long balance(Balance query) {
        reads++;
        return balance;
    }

    @On
    int reads(Reads query) {
        return reads;
    }
}
