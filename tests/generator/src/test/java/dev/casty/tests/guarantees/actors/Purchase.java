package dev.casty.tests.guarantees.actors;

import dev.casty.Result;
import dev.casty.annotation.Await;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;

/** Moves one unit from the buyer's ledger to the seller's, if it is approved in time. */
@Saga
@Keyed(value = "shop.purchase", idle = "3s")
abstract class Purchase {
    record Order() {}

    record Approve() {}

    private final int number;

    Purchase(int number) {
        this.number = number;
    }

    @Start
    void order(Order order) {}

    @Step(undo = "refund")
    void debit(PurchaseContext ctx) {
        book("buyer", -1, ctx);
    }

    @Await(timeout = "20s")
    void approval(Approve approval) {}

    @Step(pointOfNoReturn = true)
    void credit(PurchaseContext ctx) {
        book("seller", 1, ctx);
    }

    void refund(PurchaseContext ctx) {
        book("buyer", 1, ctx);
    }

    @OnResult(Ledger.class)
    void booked(Ledger.Book call, Result<Integer> result) {}

    private void book(String ledger, int amount, PurchaseContext ctx) {
        ctx.call(LedgerRef.of(ctx, ledger), new Ledger.Book(number, amount));
    }
}
