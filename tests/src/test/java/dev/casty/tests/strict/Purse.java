package dev.casty.tests.strict;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Debits itself, and returns a chain of stages that has already failed. */
@Actor(refusals = Purse.Declined.class)
@Durable
@Keyed("purse")
final class Purse {
    static final class Declined extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    record Pay(boolean isRefused) {}

    record Look() {}

    record State(int starts, int spent) {}

    int starts;
    int spent;

    Purse(String owner) {}

    @OnStart
    void start() {
        starts++;
    }

    @On
    CompletionStage<String> pay(Pay order) {
        spent++;
        var failure = order.isRefused() ? new Declined() : new IOException("the bank is down");
        return CompletableFuture.<String>failedFuture(failure).thenApply(String::trim);
    }

    @On
    State look(Look question) {
        return new State(starts, spent);
    }
}
