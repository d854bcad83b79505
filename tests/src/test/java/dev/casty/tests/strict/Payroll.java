package dev.casty.tests.strict;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** A durable actor without a service, whose handler runs the script. */
@Actor(refusals = IllegalArgumentException.class)
@Durable
@Keyed("payroll")
final class Payroll {
    record Pay() {}

    int payments;

    Payroll(String name) {}

    @On
    void pay(Pay order, PayrollContext ctx) {
        Script.current().payroll.accept(ctx);
        payments++;
    }
}
