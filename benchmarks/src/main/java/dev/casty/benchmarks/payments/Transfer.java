package dev.casty.benchmarks.payments;

import dev.casty.Result;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;

/** Debits one account and then credits another, and refunds the debit if the credit fails. */
@Saga
@Keyed("transfer")
abstract class Transfer {
    record Order(int payer, int payee, long cents) {}

    Order order = new Order(0, 0, 0);

    Transfer(String id) {}

    @Start
    void start(Order placed) {
        order = placed;
    }

    @Step(undo = "refund")
    void debit(TransferContext ctx) {
        book(order.payer(), -order.cents(), ctx);
    }

    @Step
    void credit(TransferContext ctx) {
        book(order.payee(), order.cents(), ctx);
    }

    void refund(TransferContext ctx) {
        book(order.payer(), order.cents(), ctx);
    }

    @OnResult(Account.class)
    void booked(Account.Book booking, Result<Long> balance) {}

    private static void book(int owner, long cents, TransferContext ctx) {
        ctx.call(AccountRef.of(ctx, owner), new Account.Book(cents));
    }
}
