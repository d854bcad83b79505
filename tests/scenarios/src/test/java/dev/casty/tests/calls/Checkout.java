package dev.casty.tests.calls;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A keyed caller that calls the {@link Account} with the same key, and keeps the results. */
@Actor
@Durable
@Keyed(value = "checkout", idle = "2s")
final class Checkout {
    /** What the actor does with itself after it has made the call. */
    enum Then {
        STAY,
        STOP,
        DELETE
    }

    record Pay(int cents, Then then) {}

    record Results() {}

    static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final String owner;

    List<String> results = new ArrayList<>();

    Checkout(String owner) {
        this.owner = owner;
    }

    @On
    void pay(Pay order, CheckoutContext ctx) {
        ctx.call(AccountRef.of(ctx, owner), new Account.Deposit(order.cents()), TIMEOUT);
        if (order.then() == Then.STOP) {
            ctx.stop();
        } else if (order.then() == Then.DELETE) {
            ctx.deleteState();
        }
    }

    @OnResult(Account.class)
    void paid(Account.Deposit call, Result<Integer> result, CheckoutContext ctx) {
        results.add(result.toString());
        if (result instanceof Result.Unknown<Integer>) {
            ctx.deliverTo(AccountRef.of(ctx, owner)).send(new Account.Deposit(1));
        }
    }

    @On
    List<String> results(Results query) {
        return List.copyOf(results);
    }
}
