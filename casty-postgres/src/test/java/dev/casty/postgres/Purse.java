package dev.casty.postgres;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStop;
import dev.casty.annotation.PreRestart;
import dev.casty.annotation.Prefix;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;

/** Moves money in each way that involves a second turn: a delivery, a blocking ask and a reminder. */
@SuppressWarnings("CASTY-0706") // never runs in a cluster
@Actor
@Durable
@Keyed("purse")
@Emits(Purse.Credit.class)
final class Purse {
    record Credit(long cents) {}

    record Pay(int to, long cents) {}

    record PayNow(int to, long cents) {}

    record CreditLater(long cents) {}

    record Run(Runnable task) {}

    record AwaitFunds() {}

    record PassOn(Runnable task) {}

    record ObserveStop(LongConsumer observer) {}

    record Quote(String name) {}

    record TopUp(CompletableFuture<Long> cents, Runnable inCallback) {}

    record Balance() {}

    record Reads() {}

    @Actor
    @Prefix("PurseClerk")
    static final class Clerk {
        @On
        void run(Run order) {
            order.task().run();
        }
    }

    static final Map<String, CompletableFuture<Long>> QUOTES = new ConcurrentHashMap<>();

    long balance;
    transient int reads;
    transient LongConsumer onStop = _ -> {};

    Purse(int number) {}

    @On
    void credit(Credit credit, PurseContext ctx) {
        balance += credit.cents();
        ctx.emit(credit);
        ctx.unstashAll();
    }

    @On
    long run(Run order) {
        order.task().run();
        return ++balance;
    }

    @On
    long awaitFunds(AwaitFunds query, PurseContext ctx) {
        if (balance == 0) {
            ctx.stash();
        }
        return balance;
    }

    @On
    void passOn(PassOn order, PurseContext ctx) {
        ctx.actor("clerk", PurseClerkRef.spec()).send(new Run(order.task()));
    }

    @On
    long pay(Pay order, PurseContext ctx) {
        ctx.deliverTo(PurseRef.of(ctx.system(), order.to())).send(new Credit(order.cents()));
        return balance -= order.cents();
    }

    @On
    long payNow(PayNow order, PurseContext ctx) {
        PurseRef.of(ctx.system(), order.to())
                .once(ctx.requestId().orElseThrow())
                .ask(new Credit(order.cents()), Eventually.LIMIT);
        return balance -= order.cents();
    }

    @On
    void creditLater(CreditLater order, PurseContext ctx) {
        ctx.remind("credit", Duration.ofSeconds(1), new Credit(order.cents()));
    }

    @On
    CompletionStage<Long> quote(Quote order) {
        return QUOTES.computeIfAbsent(order.name(), _ -> new CompletableFuture<>());
    }

    @On
    boolean topUp(TopUp order, PurseContext ctx) {
        ctx.pipeToSelf(
                order.cents(),
                (self, cents) -> {
                    order.inCallback().run();
                    self.send(new Credit(cents));
                },
                (self, failure) -> {});
        return true;
    }

    @PreRestart
    void release() {
        onStop.accept(-1);
    }

    @OnStop
    void stop() {
        onStop.accept(balance);
    }

    @On
    void observeStop(ObserveStop order) {
        onStop = order.observer();
    }

    @On
    long balance(Balance query) {
        reads++;
        return balance;
    }

    @On
    int reads(Reads query) {
        return reads;
    }
}
