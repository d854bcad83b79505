package dev.casty.tests.strict;

import dev.casty.Result;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import java.time.Duration;

/** Calls the hot {@link Stand} with a deadline of one second. */
@Saga
@Keyed("purchase")
abstract class Purchase {
    record Begin() {}

    Purchase(int number) {}

    @Start
    void start(Begin order) {}

    @Step(pointOfNoReturn = true)
    void buy(PurchaseContext ctx) {
        ctx.call(StandRef.of(ctx, "hot"), new Stand.Sell(), Duration.ofSeconds(1));
    }

    @OnResult(Stand.class)
    void bought(Stand.Sell call, Result<Integer> result) {}
}
