package dev.casty.benchmarks.keyed;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** Holds the value of one key. */
@Actor
@Durable
@Keyed("slot")
final class Slot {
    record Put(String value) {}

    record Get() {}

    String value = "";

    Slot(String key) {}

    @On
    void put(Put order) {
        value = order.value();
    }

    @On
    String get(Get query) {
        return value;
    }
}
