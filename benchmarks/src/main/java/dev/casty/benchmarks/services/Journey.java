package dev.casty.benchmarks.services;

import dev.casty.Result;
import dev.casty.annotation.End;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;

/** A saga of three steps, of which the last makes a given number of calls in parallel. */
@Saga
@Keyed("journey")
abstract class Journey {
    record Plan(int calls) {}

    int calls;
    long done;

    Journey(long number) {}

    @Start
    void plan(Plan plan) {
        calls = plan.calls();
    }

    @Step(undo = "nothing")
    void flight() {
        done++;
    }

    @Step(undo = "nothing")
    void hotel() {
        done++;
    }

    @Step(pointOfNoReturn = true)
    void car(JourneyContext ctx) {
        done++;
        for (int i = 0; i < calls; i++) {
            ctx.call(AccountRef.of(ctx, "driver" + i), new Account.Credit(false));
        }
    }

    void nothing() {}

    @OnResult(Account.class)
    void credited(Account.Credit call, Result<Long> result) {
        if (result instanceof Result.Done<Long>) {
            done++;
        }
    }

    /** Returns the number of steps and calls that were done. */
    @End
    long done() {
        return done;
    }
}
