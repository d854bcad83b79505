package dev.casty.tests.placement;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

/** A durable actor without a key, for use as a singleton. */
@Actor(methods = true)
@Durable
final class Till {
    int coins;

    @On
    int add() {
        return ++coins;
    }
}
