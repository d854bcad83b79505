package dev.casty.benchmarks.handover;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;

/** A balance that pays by delivery, at once or from a reminder. */
@Actor
@Durable
@Keyed("handover_purse")
final class Purse {
    record Book(long cents) {}

    record Pay(int payee) {}

    record PayLater(int payee, Duration delay) {}

    record GetBalance() {}

    /** Counts the bookings in this JVM, including those of background work. */
    static final LongAdder BOOKINGS = new LongAdder();

    long balance;

    Purse(int owner) {}

    @On
    void book(Book booking) {
        balance += booking.cents();
        BOOKINGS.increment();
    }

    @On
    void pay(Pay payment, PurseContext ctx) {
        book(new Book(-1));
        ctx.deliverTo(PurseRef.of(ctx, payment.payee())).send(new Book(1));
    }

    @On
    void payLater(PayLater payment, PurseContext ctx) {
        ctx.remind(ctx.requestId().orElseThrow(), payment.delay(), new Pay(payment.payee()));
    }

    @On
    long balance(GetBalance query) {
        return balance;
    }
}
