package dev.casty.tests.bookkeeping;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.time.Duration;

/** An account that pays others, and can do everything that must end the wait of its bookkeeping. */
@Actor
@Durable
@Keyed("saver")
final class Saver {
    record Pay(long to) {}

    record PayOutside(TillRef receiver) {}

    record Credit(long cents) {}

    record CreditAndDelete() {}

    record PayOff(long to) {}

    record RemindAfter(Duration delay) {}

    record Delete() {}

    record Erase() {}

    record Balance() {}

    long balance;

    Saver(long id) {}

    @On
    long pay(Pay pay, SaverContext ctx) {
        ctx.deliverTo(SaverRef.of(ctx, pay.to())).send(new Credit(1));
        return --balance;
    }

    @On
    void payOutside(PayOutside pay, SaverContext ctx) {
        ctx.deliverTo(pay.receiver()).send(new Credit(1));
    }

    @On
    void payOff(PayOff pay, SaverContext ctx) {
        ctx.deliverTo(SaverRef.of(ctx, pay.to())).send(new CreditAndDelete());
    }

    @On
    void credit(Credit credit) {
        balance += credit.cents();
    }

    @On
    void creditAndDelete(CreditAndDelete credit, SaverContext ctx) {
        ctx.deleteState();
    }

    @On
    void remind(RemindAfter remind, SaverContext ctx) {
        ctx.remind("interest", remind.delay(), new Credit(100));
    }

    @On
    void delete(Delete request, SaverContext ctx) {
        ctx.deleteState();
    }

    @On
    void erase(Erase request, SaverContext ctx) {
        ctx.erase();
    }

    @On
    long balance(Balance request) {
        return balance;
    }
}
