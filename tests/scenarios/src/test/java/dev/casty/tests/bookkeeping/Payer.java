package dev.casty.tests.bookkeeping;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

/** Pays wallets, and has a spec that can give it any idle time. */
@Actor
@Durable
final class Payer {
    long payments;

    @On
    long pay(Wallet.Pay pay, PayerContext ctx) {
        ctx.deliverTo(WalletRef.of(ctx, pay.to())).send(new Wallet.Credit());
        return ++payments;
    }
}
