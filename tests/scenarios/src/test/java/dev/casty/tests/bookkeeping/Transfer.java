package dev.casty.tests.bookkeeping;

import dev.casty.Result;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;

/** Moves a cent between two wallets, with a call to each. */
@Saga
@Keyed("counted-transfer")
abstract class Transfer {
    record Order(long from, long to) {}

    Order order = new Order(0, 0);

    Transfer(long id) {}

    @Start
    void place(Order placed) {
        order = placed;
    }

    @Step(undo = "refund")
    void debit(TransferContext ctx) {
        ctx.call(WalletRef.of(ctx, order.from()), new Wallet.Change(-1));
    }

    @Step
    void credit(TransferContext ctx) {
        ctx.call(WalletRef.of(ctx, order.to()), new Wallet.Change(1));
    }

    void refund(TransferContext ctx) {
        ctx.call(WalletRef.of(ctx, order.from()), new Wallet.Change(1));
    }

    @OnResult(Wallet.class)
    void changed(Wallet.Change call, Result<Long> balance) {}
}
