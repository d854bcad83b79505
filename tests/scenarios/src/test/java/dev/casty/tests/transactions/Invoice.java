package dev.casty.tests.transactions;

import dev.casty.annotation.Keyed;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.saga.StepId;

/** Moves 100 cents from account 1 to account 2 after its point of no return. */
@Saga
@Keyed("tx_invoice")
abstract class Invoice {
    record Issue() {}

    Invoice(int number) {}

    @Start
    void start(Issue issue) {}

    @Step(pointOfNoReturn = true)
    void ship() {}

    @Step
    void collect(InvoiceContext ctx, StepId id) {
        Till.move(ctx.system(), id.toString(), 1, 2, () -> {});
    }
}
