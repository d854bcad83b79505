package dev.casty.tests.strict;

import dev.casty.Result;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.saga.StepId;

/** A saga with one step for each use of a service. */
@Saga
@Keyed("exchange")
abstract class Exchange {
    enum Use {
        LOOKUP,
        REQUEST,
        ABSTRACT
    }

    interface Provider {
        long rate();

        void charge();

        void refund();
    }

    record Buy(Use use) {}

    Use use = Use.LOOKUP;

    Exchange(String id) {}

    @Start
    void buy(Buy order) {
        use = order.use();
    }

    @Step(undo = "convertBack", when = "looksUp")
    void convert(ExchangeContext ctx, @Provided Provider provider) {
        ctx.call(AccountRef.of(ctx, "closed"), new Account.Change(provider.rate()));
    }

    void convertBack(ExchangeContext ctx, @Provided Provider provider) {
        ctx.call(AccountRef.of(ctx, "closed"), new Account.Change(-provider.rate()));
    }

    @SuppressWarnings("CASTY-0775")
    @Step(undo = "refund", when = "requests")
    void topUp(ExchangeContext ctx, @Provided Provider provider) {
        provider.charge();
        ctx.call(AccountRef.of(ctx, "closed"), new Account.Change(100));
    }

    void refund(@Provided Provider provider) {
        provider.refund();
    }

    @Step(undo = "giveCredit", when = "isAbstract", timeout = "1m")
    void charge(@Provided Provider provider, StepId id) {
        provider.charge();
        throw new IllegalStateException("read timed out");
    }

    void giveCredit(ExchangeContext ctx) {
        ctx.call(AccountRef.of(ctx, "ada"), new Account.Change(100));
    }

    boolean looksUp() {
        return use == Use.LOOKUP;
    }

    boolean requests() {
        return use == Use.REQUEST;
    }

    boolean isAbstract() {
        return use == Use.ABSTRACT;
    }

    @OnResult(Account.class)
    void changed(Account.Change call, Result<Void> result) {}
}
