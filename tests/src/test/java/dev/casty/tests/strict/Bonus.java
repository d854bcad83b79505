package dev.casty.tests.strict;

import static java.time.Duration.ofSeconds;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Retry;
import dev.casty.tests.strict.Account.Change;

/** Has a handler with a limit of attempts, and one with a time limit. */
@Actor
@Durable
@Keyed("bonus")
final class Bonus {
    record Grant(boolean reminds) {}

    record Counted() {}

    record Timed() {}

    Bonus(String name) {}

    @On
    void grant(Grant order, BonusContext ctx) {
        if (order.reminds()) {
            ctx.remind("counted", ofSeconds(1), new Counted());
            ctx.remind("timed", ofSeconds(1), new Timed());
        } else {
            ctx.deliverTo(BonusRef.of(ctx, "a")).send(new Counted());
            ctx.deliverTo(BonusRef.of(ctx, "b")).send(new Timed());
        }
    }

    @On
    @Retry(maxAttempts = 3, initialBackoff = "10s", maxBackoff = "1m")
    void counted(Counted order, BonusContext ctx) {
        pay(ctx);
    }

    @On
    @Retry(timeLimit = "10m")
    void timed(Timed order, BonusContext ctx) {
        pay(ctx);
    }

    private static void pay(BonusContext ctx) {
        Script.current().mail();
        AccountRef.of(ctx, "ada").ask(new Change(100));
    }
}
