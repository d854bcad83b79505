package dev.casty.benchmarks.durable;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

/** A durable counter. */
@Actor
@Durable
final class Counter {
    record Increment() {}

    record Count() {}

    int count;

    @On
    long increment(Increment message) {
        count++;
        return 1;
    }

    @On
    long count(Count message) {
        return count;
    }
}
