package dev.casty.benchmarks.services;

import dev.casty.ReplyTo;
import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Calls accounts one after the other, and replies with the number of steps that were done. */
@Actor
@Durable
@Keyed("caller")
final class Caller {
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** The steps go to the owners' accounts in turn. */
    record Run(List<String> owners, int steps) {}

    final long number;
    List<String> owners = new ArrayList<>();
    int steps;
    int done;

    @Nullable
    ReplyTo<Long> client;

    Caller(long number) {
        this.number = number;
    }

    @On
    void run(Run order, ReplyTo<Long> replyTo, CallerContext ctx) {
        owners = new ArrayList<>(order.owners());
        steps = order.steps();
        done = 0;
        client = replyTo;
        callNext(ctx);
    }

    @OnResult(Account.class)
    void credited(Account.Credit call, Result<Long> result, CallerContext ctx) {
        if (result instanceof Result.Done<Long> && ++done < steps) {
            callNext(ctx);
        } else {
            Objects.requireNonNull(client).send((long) done);
            client = null;
        }
    }

    private void callNext(CallerContext ctx) {
        ctx.call(AccountRef.of(ctx, owners.get(done % owners.size())), new Account.Credit(false), TIMEOUT);
    }
}
