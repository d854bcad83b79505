package dev.casty.benchmarks.reminders;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A durable actor with a small state that can expire through a reminder. */
@Actor
@Durable
final class Cart {
    record Add(String article) {}

    record AddUntil(String article, Instant expiry) {}

    record Expire(Instant due) {}

    /** How late each reminder in this JVM fired. Not part of the durable state. */
    static final BlockingQueue<Duration> DELAYS = new LinkedBlockingQueue<>();

    String article = "";
    int pieces;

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
