package dev.casty.tests.shared;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** A durable actor that shows how often a change has been applied. */
@Actor(methods = true)
@Durable
@Keyed("counter")
public final class Counter {
    int count;

    Counter(String id) {}

    @On
    public int add() {
        return ++count;
    }

    @On
    public int count() {
        return count;
    }
}
