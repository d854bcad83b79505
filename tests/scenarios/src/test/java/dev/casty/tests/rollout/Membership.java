package dev.casty.tests.rollout;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.time.Duration;

/** Renews itself every 30 days, and has a ledger record each renewal. */
@Actor
@Durable
@Keyed("rollout.membership")
final class Membership {
    record Join() {}

    record Renew() {}

    record Record() {}

    record Count() {}

    int recorded;

    Membership(int number) {}

    @On
    void join(Join join, MembershipContext ctx) {
        ctx.remindEvery("renewal", Duration.ofDays(30), new Renew());
    }

    @On
    void renew(Renew renew, MembershipContext ctx) {
        ctx.deliverTo(MembershipRef.of(ctx.system(), 0)).send(new Record());
    }

    @On
    void record(Record record) {
        recorded++;
    }

    @On
    int count(Count count) {
        return recorded;
    }
}
