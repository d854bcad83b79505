package dev.casty.tests.guarantees.market;

import dev.casty.Result;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.tests.guarantees.program.Program;
import java.time.Duration;

/** Makes one call with a deadline. It is a saga, because only a saga learns that its call was withdrawn. */
@Saga
@Keyed(Program.SHOP + "visit")
abstract class Visit {
    record Plan(int stall, int busyMillis, int timeoutMillis) {}

    private final int sale;

    Plan plan = new Plan(0, 0, 0);

    Visit(int sale) {
        this.sale = sale;
    }

    @Start
    void start(Plan given) {
        plan = given;
    }

    @Step(pointOfNoReturn = true)
    void buy(VisitContext ctx) {
        ctx.call(
                StallRef.of(ctx, plan.stall()),
                new Stall.Sell(sale, plan.busyMillis()),
                Duration.ofMillis(plan.timeoutMillis()));
    }

    @OnResult(Stall.class)
    void bought(Stall.Sell call, Result<Integer> result) {}
}
