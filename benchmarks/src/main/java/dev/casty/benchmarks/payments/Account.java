package dev.casty.benchmarks.payments;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.EventLog;
import dev.casty.annotation.Indexed;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.View;

/** A balance with an indexed view and a history of its changes. */
@Actor
@Durable
@Keyed(value = "balance", idle = "2h")
@Emits(Account.Booked.class)
@EventLog
final class Account {
    record Book(long cents) {}

    record Pay(int payee, long cents) {}

    record Credit(long cents) {}

    record GetBalance() {}

    record Booked(long cents, long balance) {}

    record Summary(@Indexed boolean frozen, long balance) {}

    boolean frozen;
    long balance;

    Account(int owner) {}

    @On
    long book(Book booking, AccountContext ctx) {
        return add(booking.cents(), ctx);
    }

    @On
    long pay(Pay payment, AccountContext ctx) {
        ctx.deliverTo(AccountRef.of(ctx, payment.payee())).send(new Credit(payment.cents()));
        return add(-payment.cents(), ctx);
    }

    @On
    void credit(Credit credit, AccountContext ctx) {
        add(credit.cents(), ctx);
        Credits.increment();
    }

    @On
    long balance(GetBalance query) {
        return balance;
    }

    @View
    Summary summary() {
        return new Summary(frozen, balance);
    }

    private long add(long cents, AccountContext ctx) {
        balance += cents;
        ctx.emit(new Booked(cents, balance));
        return balance;
    }
}
