package dev.casty.tests.rules;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Provided;

/** A keyed actor whose start hook changes its state, so that merely starting an instance creates it. */
@Actor
@Durable
@Keyed(value = "rules_purse", idle = "30s")
final class Purse {
    record Pay(int cents) {}

    record Close() {}

    private final Script script;
    private final String owner;
    int starts;
    int cents;

    Purse(String owner, @Provided Script script) {
        this.owner = owner;
        this.script = script;
    }

    @OnStart
    void start() {
        script.starts.add(owner);
        starts++;
    }

    @On
    int pay(Pay payment) {
        return cents += payment.cents();
    }

    @On
    void close(Close order, PurseContext ctx) {
        ctx.deleteState();
    }
}
