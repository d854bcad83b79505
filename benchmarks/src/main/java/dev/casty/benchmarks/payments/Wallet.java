package dev.casty.benchmarks.payments;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** A balance that pays by reliable delivery, like the wallet in the README. */
@Actor
@Durable
@Keyed(value = "wallet", idle = "2h")
final class Wallet {
    record Pay(int payee, long cents) {}

    record Credit(long cents) {}

    record GetBalance() {}

    long balance;

    Wallet(int owner) {}

    @On
    long pay(Pay payment, WalletContext ctx) {
        balance -= payment.cents();
        ctx.deliverTo(WalletRef.of(ctx, payment.payee())).send(new Credit(payment.cents()));
        return balance;
    }

    @On
    void credit(Credit credit) {
        balance += credit.cents();
        Credits.increment();
    }

    @On
    long balance(GetBalance query) {
        return balance;
    }
}
