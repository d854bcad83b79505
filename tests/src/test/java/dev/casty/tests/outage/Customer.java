package dev.casty.tests.outage;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Provided;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Pays through a gateway, with a delivery or a call. */
@Actor
@Durable
@Keyed("customer")
final class Customer {
    private static final Duration TIMEOUT = Duration.ofHours(1);

    /** Without a shared gateway, the customer uses its own. */
    record Renew(boolean calls, @Nullable SharedGatewayRef shared) {}

    record Paid() {}

    private final String name;
    private final transient Bank bank;

    Customer(String name, @Provided Bank bank) {
        this.name = name;
        this.bank = bank;
    }

    @On
    void renew(Renew renew, CustomerContext ctx) {
        var charge = new Gateway.Charge(name);
        var shared = renew.shared();
        if (shared != null && renew.calls()) {
            ctx.call(shared, charge, TIMEOUT);
        } else if (shared != null) {
            ctx.deliverTo(shared).send(charge);
        } else if (renew.calls()) {
            ctx.call(GatewayRef.of(ctx, name), charge, TIMEOUT);
        } else {
            ctx.deliverTo(GatewayRef.of(ctx, name)).send(charge);
        }
    }

    @On
    void paid(Paid paid) {
        bank.paid++;
    }

    @OnResult(Gateway.class)
    void charged(Gateway.Charge call, Result<Paid> result) {
        bank.paid += result instanceof Result.Done<Paid> ? 1 : 0;
    }

    @OnResult(SharedGateway.class)
    void chargedByShared(Gateway.Charge call, Result<Paid> result) {
        charged(call, result);
    }
}
