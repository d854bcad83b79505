package dev.casty.tests.calls;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Calls a {@link Wallet} or a {@link Provider}, and keeps the results. */
@Actor
@Durable
final class Payer {
    enum Step {
        CREDIT,
        DEBIT,
        FLAKY,
        INVALID,
        GATED,
        HOLD,
        DELIVER_RELEASE,
        DELIVER_CREDIT,
        THROW,
        DELETE,
        FLAKY_WITHOUT_DEADLINE
    }

    record Run(WalletRef wallet, List<Step> steps) {}

    record Pay(ProviderRef provider, List<Integer> amounts) {}

    record Pause(boolean on) {}

    record Results() {}

    /** Stands for an external system. */
    @Actor
    @Prefix("Provider")
    static final class Provider {
        record Charge(int cents) {}

        /** Never answers for zero cents. */
        @On
        @Retry(abortOn = IllegalArgumentException.class)
        CompletionStage<String> charge(Charge order) {
            if (order.cents() < 0) {
                throw new IllegalArgumentException("declined");
            }
            return order.cents() == 0 ? new CompletableFuture<>() : CompletableFuture.completedFuture("paid");
        }
    }

    /** Fails the result handler while its count is positive. */
    static final class Faults {
        int failures;
    }

    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Faults faults;

    List<String> results = new ArrayList<>();
    boolean isPaused;

    Payer(@Provided Faults faults) {
        this.faults = faults;
    }

    @On
    void run(Run order, PayerContext ctx) {
        var wallet = order.wallet();
        for (var step : order.steps()) {
            switch (step) {
                case CREDIT -> ctx.call(wallet, new Wallet.Credit(10), TIMEOUT);
                case DEBIT -> ctx.call(wallet, new Wallet.Debit(10), TIMEOUT);
                case FLAKY -> ctx.call(wallet, new Wallet.Flaky(10), TIMEOUT);
                case FLAKY_WITHOUT_DEADLINE -> ctx.call(wallet, new Wallet.Flaky(10));
                case INVALID -> ctx.call(wallet, new Wallet.Invalid(), TIMEOUT);
                case GATED -> ctx.call(wallet, new Wallet.Gated(10), TIMEOUT);
                case HOLD -> ctx.call(wallet, new Wallet.Hold(), TIMEOUT);
                case DELIVER_RELEASE -> ctx.deliverTo(wallet).send(new Wallet.Release(false));
                case DELIVER_CREDIT -> ctx.deliverTo(wallet).send(new Wallet.Credit(1));
                case THROW -> throw new IllegalStateException("failed after calling");
                case DELETE -> ctx.deleteState();
            }
        }
    }

    @On
    void pay(Pay order, PayerContext ctx) {
        order.amounts()
                .forEach(each ->
                        ctx.call(order.provider(), new Provider.Charge(each), TIMEOUT.multipliedBy(each == 0 ? 1 : 2)));
    }

    @On
    void pause(Pause order, PayerContext ctx) {
        isPaused = order.on();
        ctx.unstashAll();
    }

    @On
    List<String> results(Results query) {
        return List.copyOf(results);
    }

    @OnResult(Wallet.class)
    void credited(Wallet.Credit call, Result<Integer> result, PayerContext ctx) {
        if (isPaused) {
            ctx.stash();
            return;
        }
        results.add(result.toString());
        if (faults.failures-- > 0) {
            throw new IllegalStateException("failed on a result");
        }
    }

    @OnResult(Wallet.class)
    void debited(Wallet.Debit call, Result<Void> result) {
        results.add(result.toString());
    }

    @OnResult(Wallet.class)
    void flaky(Result<Integer> result, Wallet.Flaky call) {
        results.add(result.toString());
    }

    @OnResult(Wallet.class)
    void invalid(Wallet.Invalid call, Result<Integer> result) {
        results.add(result.toString());
    }

    @OnResult(Wallet.class)
    void gated(Wallet.Gated call, Result<Integer> result) {
        results.add(result.toString());
    }

    @OnResult(Wallet.class)
    void held(Wallet.Hold call, Result<Integer> result) {
        results.add(result.toString());
    }

    @OnResult(Provider.class)
    void charged(Provider.Charge call, Result<String> result) {
        results.add(result.toString());
    }
}
