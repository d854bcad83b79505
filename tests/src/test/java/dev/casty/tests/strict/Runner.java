package dev.casty.tests.strict;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.tests.strict.Account.Change;

/** Pays as soon as it starts. */
@Actor
final class Runner {
    record GetReceipt() {}

    @OnStart
    void pay(RunnerContext ctx) {
        AccountRef.of(ctx, "ada").ask(new Change(100));
    }

    @On
    void receipt(GetReceipt query) {}
}
