package dev.casty.tests.transactions.checker;

import dev.casty.annotation.Keyed;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.saga.StepId;

/** A saga whose only step is a transaction. */
@Saga
@Keyed("tx_payment")
abstract class Payment {
    record Order(int from, int to) {}

    private final int operation;

    Order order = new Order(0, 0);

    Payment(int operation) {
        this.operation = operation;
    }

    @Start
    void start(Order placed) {
        order = placed;
    }

    @Step
    void pay(PaymentContext ctx, StepId id) {
        var from = LedgerRef.of(ctx, order.from());
        var to = LedgerRef.of(ctx, order.to());
        ctx.system().transaction(from, to).once(id.toString()).run(tx -> {
            from.within(tx).ask(new Ledger.Book(operation, -1));
            to.within(tx).ask(new Ledger.Book(operation, 1));
        });
    }
}
