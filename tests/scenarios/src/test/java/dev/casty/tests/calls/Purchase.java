package dev.casty.tests.calls;

import dev.casty.Result;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;

/** A saga whose only step is refused. */
@Saga(refusals = UnsupportedOperationException.class)
@Keyed("purchase")
abstract class Purchase {
    enum Flaw {
        DECLARED_BY_RECEIVER,
        DECLARED_BY_SAGA,
        UNDECLARED
    }

    record Buy(Flaw flaw) {}

    Flaw flaw = Flaw.UNDECLARED;

    Purchase(String id) {}

    @Start
    void buy(Buy order) {
        flaw = order.flaw();
    }

    @Step
    void pay(PurchaseContext ctx) {
        switch (flaw) {
            case DECLARED_BY_RECEIVER -> ctx.call(TillRef.of(ctx, "1"), new Till.Take(Till.Way.THROW));
            case DECLARED_BY_SAGA -> throw new UnsupportedOperationException("not for sale");
            case UNDECLARED -> ctx.call(TillRef.of(ctx, "1"), new Till.RefuseToPut(5000));
        }
    }

    @OnResult(Till.class)
    void taken(Till.Take call, Result<Long> result) {}

    @OnResult(Till.class)
    void put(Till.RefuseToPut call, Result<Void> result) {}
}
