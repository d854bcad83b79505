package dev.casty.tests.sagas;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** An account with 1,000 cents, which fails or refuses while the {@link Market} says so. It has no service, so a failed call has had no effect. */
@Actor
@Durable
@Keyed("sagas.till")
final class Till {
    record Change(long cents) {}

    record Read() {}

    private final String owner;

    long cents = 1_000;

    Till(String owner) {
        this.owner = owner;
    }

    @On
    void change(Change change, TillContext ctx) {
        var market = Market.current();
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
