package dev.casty.benchmarks.overload;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Makes a call with a deadline, and completes a future of the generator with its result. */
@Actor
@Durable
@Keyed("buyer")
final class Buyer {
    /** The open calls by their amounts, which are unique. All nodes share this JVM. */
    static final Map<Long, CompletableFuture<Boolean>> OPEN = new ConcurrentHashMap<>();

    record Buy(String seller, Purse.Book booking) {}

    Buyer(String name) {}

    @On
    void buy(Buy order, BuyerContext ctx) {
        ctx.call(PurseRef.of(ctx, order.seller()), order.booking(), Duration.ofSeconds(5));
    }

    @OnResult(Purse.class)
    void booked(Purse.Book booking, Result<Long> result) {
        var future = OPEN.remove(booking.cents());
        if (future != null) {
            future.complete(result instanceof Result.Done<Long>);
        }
    }
}
