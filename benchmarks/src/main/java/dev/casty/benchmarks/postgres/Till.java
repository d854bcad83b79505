package dev.casty.benchmarks.postgres;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

/** A durable running total. */
@Actor
@Durable
final class Till {
    record Take(int amount) {}

    long sum;

    @On
    long take(Take message) {
        sum += message.amount();
        return sum;
    }
}
