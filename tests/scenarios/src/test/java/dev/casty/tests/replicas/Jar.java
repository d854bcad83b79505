package dev.casty.tests.replicas;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

/** Stores coins until it is broken, which deletes its state. */
@Actor
@Durable
final class Jar {
    record Put(int coins) {}

    record Break() {}

    int coins;

    @On
    int put(Put more) {
        coins += more.coins();
        return coins;
    }

    @On
    int smash(Break now, JarContext ctx) {
        ctx.deleteState();
        return coins;
    }
}
