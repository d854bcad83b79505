package dev.casty.benchmarks.postgres;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

/** An actor with a small state, for {@link Scale} and {@link Soak}. */
@Actor
@Durable
final class Meter {
    record Tick() {}

    record Read() {}

    record Remove() {}

    long ticks;

    @On
    long tick(Tick message) {
        return ++ticks;
    }

    @On
    long read(Read message) {
        return ticks;
    }

    @On
    long remove(Remove message, MeterContext ctx) {
        ctx.deleteState();
        return ticks;
    }
}
