package dev.casty.tests.guarantees.actors;

import dev.casty.annotation.Keyed;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.saga.StepId;
import dev.casty.saga.StepRefusedException;
import dev.casty.tests.guarantees.bank.Bank;

/** A saga whose step is a transaction. A trial moves nothing, and is always undone as the next operation. */
@Saga
@Keyed(Bank.PAYMENTS)
abstract class Payment {
    record Order(int from, int to, boolean isTrial) {}

    private final int operation;

    Order order = new Order(0, 0, false);

    Payment(int operation) {
        this.operation = operation;
    }

    @Start
    void start(Order placed) {
        order = placed;
    }

    @Step(undo = "refund", timeout = "50ms")
    void pay(PaymentContext ctx, StepId id) {
        book(ctx, id, operation);
    }

    void refund(PaymentContext ctx, StepId id) {
        book(ctx, id.forUndo(), operation + 1);
    }

    @Step(when = "isTrial", undo = "nothing")
    void giveUp() {
        throw new StepRefusedException("only a trial");
    }

    void nothing() {}

    boolean isTrial() {
        return order.isTrial();
    }

    private void book(PaymentContext ctx, StepId id, int number) {
        var from = BankAccountRef.of(ctx, order.from());
        var to = BankAccountRef.of(ctx, order.to());
        int amount = isTrial() ? 0 : 1;
        ctx.system().transaction(from, to).once(id.toString()).run(tx -> {
            from.within(tx).ask(new BankAccount.Book(number, -amount));
            to.within(tx).ask(new BankAccount.Book(number, amount));
        });
    }
}
