package dev.casty.tests.keys;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Supervised;
import dev.casty.annotation.SupervisionStrategy;
import java.util.concurrent.CompletionStage;

/** A keyed actor that isn't durable and gives up at its first failure. It can't start with a negative key. */
@Actor
@Keyed(value = "tally", idle = "2s")
@Supervised(strategy = SupervisionStrategy.STOP)
final class Tally {
    record Next() {}

    record Fail() {}

    record Stop() {}

    /** Is answered after longer than the idle time. */
    record Slow() {}

    /** Stops while a continuation is outstanding. */
    record Abandon() {}

    /** Counts the stop of the owner's wallet. */
    record Watch(String owner) {}

    private final Starts starts;
    private int count;

    Tally(long number, @Provided Starts starts) {
        if (number < 0) {
            throw new IllegalArgumentException("negative");
        }
        this.starts = starts;
    }

    @On
    int next(Next order) {
        return ++count;
    }

    @On
    void fail(Fail order) {
        throw new IllegalStateException("as requested");
    }

    @On
    void stop(Stop order, TallyContext ctx) {
        ctx.stop();
    }

    @On
    CompletionStage<Integer> slow(Slow query, TallyContext ctx) {
        return SleeperRef.of(ctx).askAsync(new Sleeper.Sleep());
    }

    @On
    void abandon(Abandon order, TallyContext ctx) {
        ctx.pipeToSelf(
                SleeperRef.of(ctx).askAsync(new Sleeper.Sleep()),
                (self, result) -> starts.add("continuation"),
                (self, failure) -> starts.add("continuation"));
        ctx.stop();
    }

    @On
    void watch(Watch order, TallyContext ctx) {
        ctx.watch(WalletRef.of(ctx, order.owner()), new Next());
    }
}
