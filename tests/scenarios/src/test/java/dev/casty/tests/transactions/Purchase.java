package dev.casty.tests.transactions;

import dev.casty.annotation.Keyed;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.saga.StepId;
import dev.casty.saga.StepRefusedException;

/** Moves 100 cents from account 1 to account 2, and back, because nothing can be shipped. */
@Saga
@Keyed("tx_purchase")
abstract class Purchase {
    /** A delegated payment is one whose transaction the processor can't see. */
    record Order(boolean isDelegated) {}

    boolean isDelegated;
    boolean hasPaid;

    Purchase(int number) {}

    @Start
    void start(Order order) {
        isDelegated = order.isDelegated();
    }

    @Step(undo = "refund", timeout = "5s", when = "isDirect")
    void pay(PurchaseContext ctx, StepId id) {
        var from = AccountRef.of(ctx, 1);
        var to = AccountRef.of(ctx, 2);
        Till.failAt(Till.Fault.BEFORE_TRANSACTION);
        if (Till.fault == Till.Fault.SKIPS_TRANSACTION) {
            return;
        }
        ctx.system().transaction(from, to).once(id.toString()).run(tx -> {
            from.within(tx).ask(new Account.Debit(100));
            Till.failAt(Till.Fault.IN_BLOCK);
            to.within(tx).ask(new Account.Credit(100));
        });
        hasPaid = true;
        Till.hangIfTold(ctx.system());
        Till.failAt(Till.Fault.AFTER_COMMIT);
    }

    @Step(undo = "refund", timeout = "5s", when = "isDelegated")
    void payAtTill(PurchaseContext ctx, StepId id) {
        Till.pay(ctx.system(), id.toString());
    }

    void refund(PurchaseContext ctx, StepId id) {
        if (hasPaid || isDelegated) {
            Till.move(ctx.system(), id.forUndo().toString(), 2, 1, () -> {});
        }
    }

    @Step
    void ship() {
        throw new StepRefusedException("sold out");
    }

    boolean isDirect() {
        return !isDelegated;
    }

    boolean isDelegated() {
        return isDelegated;
    }
}
