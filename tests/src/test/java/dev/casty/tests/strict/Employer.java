package dev.casty.tests.strict;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Provided;
import java.time.Duration;

/** Pays a wage of 100 euros, in the way that the script says. */
@Actor(refusals = IllegalArgumentException.class)
@Durable
@Keyed("employer")
final class Employer {
    enum Way {
        DELIVERY,
        REMINDER,
        CALL,
        CLERK
    }

    record Approve(Way way) {}

    record PayWage() {}

    record Book() {}

    record GetPaid() {}

    private final Script script;
    long paid;

    Employer(String name, @Provided Script script) {
        this.script = script;
    }

    @On
    void approve(Approve order, EmployerContext ctx) {
        switch (order.way()) {
            case DELIVERY -> ctx.deliverTo(EmployerRef.of(ctx, "shop")).send(new PayWage());
            case REMINDER -> ctx.remind("wage", Duration.ofSeconds(1), new PayWage());
            case CALL -> ctx.call(EmployerRef.of(ctx, "shop"), new PayWage());
            case CLERK -> ctx.deliverTo(ClerkRef.of(ctx, "cy")).send(new Clerk.Run());
        }
    }

    @OnResult(Employer.class)
    void answered(PayWage call, Result<Void> result) {}

    @On
    void pay(PayWage order, EmployerContext ctx) {
        paid += 100;
        script.wage.accept(ctx);
        script.mail();
    }

    @On
    void book(Book fee) {
        paid++;
    }

    @On
    long paid(GetPaid query) {
        return paid;
    }
}
