package dev.casty.tests.sagas;

import dev.casty.Result;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Sleep;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import java.time.Duration;

/** Continues after a step that can't be undone. */
@Saga
@Keyed("sagas.payout")
abstract class Payout {
    record Begin() {}

    Payout(int number) {}

    @Start
    void begin(Begin begin) {}

    @Step(undo = "refund")
    void debit(PayoutContext ctx) {
        ctx.call(PurseRef.of(ctx, "a"), new Purse.Change(-10));
    }

    @Step(timeout = "1m", pointOfNoReturn = true)
    void credit(PayoutContext ctx) {
        ctx.call(SlowPurseRef.of(ctx), new SlowPurse.Credit());
    }

    @Sleep
    Duration receipt() {
        return Duration.ofDays(1);
    }

    void refund(PayoutContext ctx) {
        ctx.call(PurseRef.of(ctx, "a"), new Purse.Change(10));
    }

    @OnResult(Purse.class)
    void changed(Purse.Change change, Result<Long> result) {}

    @OnResult(SlowPurse.class)
    void credited(SlowPurse.Credit credit, Result<Boolean> result) {}
}
