package dev.casty.tests.bookkeeping;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** A balance that pays others with deliveries. */
@Actor
@Durable
@Keyed("counted-wallet")
final class Wallet {
    record Pay(long to) {}

    record Credit() {}

    record Change(long cents) {}

    record Fail() {}

    record Balance() {}

    long balance;

    Wallet(long id) {}

    @On
    long pay(Pay pay, WalletContext ctx) {
        ctx.deliverTo(WalletRef.of(ctx, pay.to())).send(new Credit());
        return --balance;
    }

    @On
    void credit(Credit credit) {
        balance++;
    }

    @On
    long change(Change change) {
        balance += change.cents();
        return balance;
    }

    @On
    void fail(Fail fail) {
        throw new IllegalStateException("as requested");
    }

    @On
    long balance(Balance request) {
        return balance;
    }
}
