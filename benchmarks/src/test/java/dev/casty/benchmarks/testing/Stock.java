package dev.casty.benchmarks.testing;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

/** The number of teapots left to sell. */
@Actor
@Durable
final class Stock {
    record Take() {}

    int left = 3;

    @On
    int take(Take order) {
        return --left;
    }
}
