package dev.casty.tests.handover.bank;

import dev.casty.Result;
import dev.casty.annotation.End;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Sleep;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import java.time.Duration;

/** Debits one account, waits, and credits another. */
@Saga(refusals = OverLimit.class)
@Keyed("handover_transfer")
abstract class Transfer {
    Request order;

    Transfer(String id) {}

    @Start
    void start(Request request) {
        order = request;
    }

    @Step(undo = "refund")
    void debit(TransferContext ctx) {
        ctx.call(AccountRef.of(ctx, order.source()), new Account.Offer(order.id(), -order.amount()));
    }

    @Sleep
    Duration clearing() {
        return Duration.ofMillis(100);
    }

    @Step
    void credit(TransferContext ctx) {
        ctx.call(AccountRef.of(ctx, order.target()), new Account.Offer(order.id(), order.amount()));
    }

    @End
    String result() {
        return Request.DONE;
    }

    void refund(TransferContext ctx) {
        ctx.compensate(AccountRef.of(ctx, order.source())).send(new Account.Book(order.id(), order.amount()));
    }

    @OnResult(Account.class)
    void offered(Account.Offer offer, Result<Integer> result) {}
}
