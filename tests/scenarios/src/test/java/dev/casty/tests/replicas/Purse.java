package dev.casty.tests.replicas;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** A keyed actor that stores coins until it is discarded, which deletes its state. */
@Actor
@Durable
@Keyed("scoped-purse")
final class Purse {
    record Put(int coins) {}

    record Discard() {}

    int coins;

    Purse(int id) {}

    @On
    int put(Put more) {
        coins += more.coins();
        return coins;
    }

    @On
    int discard(Discard now, PurseContext ctx) {
        ctx.deleteState();
        return coins;
    }
}
