package dev.casty.tests.transactions;

import dev.casty.annotation.Keyed;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.saga.StepId;
import dev.casty.saga.StepRefusedException;

/** Moves 100 cents from account 1 to account 2, and back, because nothing can be shipped. */
@Saga(refusals = InsufficientFunds.class)
@Keyed("tx_purchase")
abstract class Purchase {
    record Order() {}

    enum Fault {
        NONE,
        BEFORE_COMMIT,
        AFTER_COMMIT
    }

    static volatile Fault fault = Fault.NONE;

    Purchase(int number) {}

    @Start
    void start(Order order) {}

    @Step(undo = "refund", timeout = "5s")
    void pay(PurchaseContext ctx, StepId id) {
        failAt(Fault.BEFORE_COMMIT);
        move(ctx, id.toString(), 1, 2);
        failAt(Fault.AFTER_COMMIT);
    }

    void refund(PurchaseContext ctx, StepId id) {
        move(ctx, id.forUndo().toString(), 2, 1);
    }

    @Step
    void ship() {
        throw new StepRefusedException("sold out");
    }

    private void move(PurchaseContext ctx, String id, int payer, int payee) {
        var from = AccountRef.of(ctx, payer);
        var to = AccountRef.of(ctx, payee);
        ctx.system().transaction(from, to).once(id).run(tx -> {
            from.within(tx).ask(new Account.Debit(100));
            to.within(tx).ask(new Account.Credit(100));
        });
    }

    private static void failAt(Fault place) {
        if (fault == place) {
            throw new IllegalStateException("fails " + place);
        }
    }
}
