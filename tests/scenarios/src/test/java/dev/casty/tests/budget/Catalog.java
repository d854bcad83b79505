package dev.casty.tests.budget;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** A durable actor that asks to stay in memory for longer than the default. */
@Actor
@Durable
@Keyed(value = "budget.catalog", idle = "1h")
final class Catalog {
    record Visit() {}

    transient int visits;

    Catalog(int number) {}

    @On
    int visit(Visit order) {
        return ++visits;
    }
}
