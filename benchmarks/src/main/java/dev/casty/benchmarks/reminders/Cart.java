package dev.casty.benchmarks.reminders;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A small state that may expire. */
@Actor
@Durable
final class Cart {
    record Add(String article) {}

    record AddUntil(String article, Instant expiry) {}

    record Expire(Instant due) {}

    /** Not a part of its state: how late each expiry of this JVM has come. */
    static final BlockingQueue<Duration> DELAYS = new LinkedBlockingQueue<>();

    String article = "";
    int pieces;

    /** One more was added. */
    @On
    long add(Add order) {
        article = order.article();
        pieces++;
        return 1;
    }

    @On
    long addUntil(AddUntil order, CartContext ctx) {
        ctx.remind("expiry", order.expiry(), new Expire(order.expiry()));
        return add(new Add(order.article()));
    }

    @On
    void expire(Expire event) {
        pieces = 0;
        DELAYS.add(Duration.between(event.due(), Instant.now()));
    }
}
