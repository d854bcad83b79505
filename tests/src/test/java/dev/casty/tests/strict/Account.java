package dev.casty.tests.strict;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.RequestRetention;
import java.time.Duration;

/** Starts with 1,000 euros. The account named "closed" refuses every change. */
@Actor(refusals = IllegalArgumentException.class)
@Durable
@Keyed("account")
@RequestRetention(time = "10m")
final class Account {
    record Change(long euros) {}

    record TryChange(long euros) {}

    record Promise(long euros) {}

    record Forward(String to, long euros) {}

    record Close() {}

    record Collect() {}

    record GetBalance() {}

    private final String owner;
    private final transient Script script = Script.current();
    long euros = 1_000;

    Account(String owner) {
        this.owner = owner;
    }

    @On
    void change(Change change, AccountContext ctx) {
        if (script.areAccountsBroken) {
            throw new IllegalStateException("a bug");
        } else if (owner.equals("closed") && !script.isClosedAccountOpen) {
            throw new IllegalArgumentException("closed");
        } else if (script.areAccountsPaused) {
            ctx.stash();
        } else {
            euros += change.euros();
        }
    }

    @On
    boolean tryChange(TryChange change, AccountContext ctx) {
        ClerkRef.of(ctx, "log").send(new Clerk.Run());
        boolean isCovered = euros + change.euros() >= 0;
        euros += isCovered ? change.euros() : 0;
        return isCovered;
    }

    @On
    void promise(Promise bonus, AccountContext ctx) {
        ctx.remind("bonus", Duration.ofSeconds(1), new Change(bonus.euros()));
    }

    @On
    void forward(Forward order, AccountContext ctx) {
        AccountRef.of(ctx, order.to()).send(new Change(order.euros()));
    }

    @On
    void close(Close order, AccountContext ctx) {
        ctx.deleteState();
    }

    @On
    void collect(Collect notice, AccountContext ctx) {
        euros += EmployerRef.of(ctx, "shop").ask(new Employer.GetPaid()) + 1;
    }

    @On
    long balance(GetBalance query, AccountContext ctx) {
        ctx.unstashAll();
        return euros;
    }
}
