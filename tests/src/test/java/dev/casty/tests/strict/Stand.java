package dev.casty.tests.strict;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.time.Duration;

/** Takes 40 ms of simulated time for a sale, so it manages 25 a second. */
@Actor
@Durable
@Keyed("stand")
final class Stand {
    record Sell() {}

    record Count() {}

    int sold;

    Stand(String name) {}

    @On
    int sell(Sell order, StandContext ctx) {
        Visitor.pause(ctx.system(), Duration.ofMillis(40));
        return ++sold;
    }

    @On
    int count(Count query) {
        return sold;
    }
}
