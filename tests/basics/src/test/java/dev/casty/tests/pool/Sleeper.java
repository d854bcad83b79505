package dev.casty.tests.pool;

import dev.casty.ActorContext;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Lets a handler take virtual time. */
@Actor(methods = true)
@Keyed("sleeper")
final class Sleeper {
    private final Map<Integer, CompletableFuture<Integer>> resting = new HashMap<>();
    private int lastId;

    static int sleep(ActorContext<?> ctx, Duration time) {
        return SleeperRef.of(ctx).rest(time);
    }

    @On
    CompletableFuture<Integer> rest(Duration time, SleeperContext ctx) {
        var done = new CompletableFuture<Integer>();
        resting.put(++lastId, done);
        ctx.schedule(time, new SleeperOp.Wake(lastId));
        return done;
    }

    @On
    void wake(int id) {
        Objects.requireNonNull(resting.remove(id)).complete(0);
    }
}
