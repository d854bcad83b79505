package dev.casty.tests.sagas;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

@Actor
@Durable
@Keyed("sagas.purse")
final class Purse {
    record Change(long cents) {}

    long cents = 1_000;

    Purse(String id) {}

    @On
    long change(Change change, PurseContext ctx) {
        if (cents + change.cents() < 0) {
            ctx.refuse(new IllegalStateException("insufficient funds"));
        } else {
            cents += change.cents();
        }
        return cents;
    }
}
