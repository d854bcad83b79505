package dev.casty.tests.strict;

import dev.casty.Result;
import dev.casty.annotation.Await;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.saga.GetResult;
import dev.casty.saga.SagaStatus;
import dev.casty.saga.StepId;

/** A saga whose methods run the script. */
@Saga(refusals = IllegalArgumentException.class)
@Keyed("sale")
abstract class Sale {
    record Buy() {}

    record Confirm() {}

    private final Script script;

    Sale(String id, @Provided Script script) {
        this.script = script;
    }

    @Start
    void buy(Buy order, SaleContext ctx) {
        script.start.accept(ctx);
    }

    @Step(undo = "refund", timeout = "1m")
    void pay(SaleContext ctx, StepId id) {
        script.step.accept(ctx, id.toString());
    }

    @Await
    void confirmation(Confirm message, SaleContext ctx) {
        script.confirmation.accept(ctx);
    }

    @Step(undo = "cancel", timeout = "1m")
    void finish(SaleContext ctx) {
        script.last.accept(ctx);
    }

    void refund(SaleContext ctx, StepId id) {
        script.undo.accept(ctx, id.forUndo().toString());
    }

    void cancel(SaleContext ctx) {
        script.lastUndo.accept(ctx);
    }

    @OnResult(Payment.class)
    void charged(Payment.Charge call, Result<Void> result) {}

    @OnResult(Payment.class)
    void refunded(Payment.Refund call, Result<Void> result) {}

    @OnResult(Payroll.class)
    void paid(Payroll.Pay call, Result<Void> result) {}

    @OnResult(Clerk.class)
    void ran(Clerk.Run call, Result<Void> result) {}

    @OnResult(Clerk.class)
    void reversed(Clerk.Reverse call, Result<Void> result) {}

    @OnResult(Account.class)
    void changed(Account.Change call, Result<Void> result) {}

    @OnResult(Sale.class)
    void ended(GetResult call, Result<SagaStatus> result) {}
}
