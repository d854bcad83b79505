package dev.casty.benchmarks.durable;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.concurrent.CountDownLatch;

/** A durable actor that counts deliveries and returns each to its sender until the rally ends. */
@Actor
@Durable
final class Player {
    /** A delivery that must be returned {@code returns} more times. */
    record Hit(int returns, PlayerRef by) {}

    record Begin(int hits, PlayerRef with) {}

    record Count() {}

    /** The number of unfinished rallies. Not part of the durable state. */
    static volatile CountDownLatch rallies = new CountDownLatch(0);

    int count;

    @On
    void begin(Begin rally, PlayerContext ctx) {
        ctx.deliverTo(rally.with()).send(new Hit(rally.hits() - 1, ctx.self()));
    }

    @On
    void hit(Hit hit, PlayerContext ctx) {
        count++;
        if (hit.returns() > 0) {
            ctx.deliverTo(hit.by()).send(new Hit(hit.returns() - 1, ctx.self()));
        } else {
            rallies.countDown();
        }
    }

    @On
    long count(Count message) {
        return count;
    }
}
