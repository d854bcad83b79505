package dev.casty.tests.sagas;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;

/** An account with 1,000 cents, which fails or refuses while the {@link Market} says so. */
@Actor
@Durable
@Keyed("sagas.till")
final class Till {
    record Change(long cents) {}

    record Read() {}

    private final String owner;
    private final Market market;
    long cents = 1_000;

    Till(String owner, @Provided Market market) {
        this.owner = owner;
        this.market = market;
    }

    @On
    void change(Change change, TillContext ctx) {
        if (market.failing.contains(owner)) {
            throw new IllegalStateException("the till is down");
        } else if (market.closed.contains(owner) || cents + change.cents() < 0) {
            ctx.refuse(new IllegalArgumentException("not possible"));
        } else {
            cents += change.cents();
        }
    }

    @On
    long read(Read query) {
        return cents;
    }
}
