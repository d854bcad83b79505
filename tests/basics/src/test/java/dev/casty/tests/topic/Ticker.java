package dev.casty.tests.topic;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

@Actor(methods = true)
@Durable
@Keyed("ticker")
@Emits(value = Ticker.Event.class, keep = Ticker.KEEP)
final class Ticker {
    static final int KEEP = 200;

    sealed interface Event {}

    record Price(int cents) implements Event {}

    record Noise() implements Event {}

    int last;

    Ticker(String id) {}

    /** Emits the next prices, which count up from 1. */
    @On
    void publish(int count, TickerContext ctx) {
        for (int i = 0; i < count; i++) {
            ctx.emit(new Price(++last));
        }
    }

    @On
    void makeNoise(TickerContext ctx) {
        ctx.emit(new Noise());
    }

    @On
    int last() {
        return last;
    }

    @On
    void delete(TickerContext ctx) {
        ctx.deleteState();
    }
}
