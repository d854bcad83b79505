package dev.casty.benchmarks.topics;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.On;

/** Casty's emitter. */
@Actor
@Durable
@Emits(Quote.class)
final class Ticker {
    record Start() {}

    @On
    void start(Start start) {}

    @On
    void publish(Quote quote, TickerContext ctx) {
        ctx.emit(quote);
    }
}
