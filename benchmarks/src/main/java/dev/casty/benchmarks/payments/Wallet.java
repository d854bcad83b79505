package dev.casty.benchmarks.payments;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** The wallet of the README, with an overdraft limit and what the audit needs. */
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
    void pay(Pay payment, WalletContext ctx) {
        if (payment.cents() <= 0 || payment.cents() > balance + Payment.MAX_OVERDRAFT) {
            ctx.refuse(new IllegalArgumentException("can't pay " + payment.cents() + " with a balance of " + balance));
            return;
        }
        balance -= payment.cents();
        ctx.deliverTo(WalletRef.of(ctx, payment.payee())).send(new Credit(payment.cents()));
    }

    @On
    void credit(Credit credit, WalletContext ctx) {
        if (credit.cents() <= 0) {
            ctx.refuse(new IllegalArgumentException("can't credit " + credit.cents()));
            return;
        }
        balance = Math.addExact(balance, credit.cents());
        Credits.increment();
    }

    @On
    long balance(GetBalance query) {
        return balance;
    }
}
