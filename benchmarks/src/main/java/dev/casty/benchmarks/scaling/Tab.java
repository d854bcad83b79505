package dev.casty.benchmarks.scaling;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** A small durable actor that stays in memory for the whole benchmark. */
@Actor
@Durable
@Keyed(value = "tab", idle = "1h")
final class Tab {
    record Add(int amount) {}

    final long number;
    long total;

    Tab(long number) {
        this.number = number;
    }

    @On
    long add(Add add) {
        total += add.amount();
        return total;
    }
}
