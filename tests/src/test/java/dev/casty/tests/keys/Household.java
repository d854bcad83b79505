package dev.casty.tests.keys;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;

/** A keyed actor that never changes its own state, but has a durable child. */
@Actor
@Durable
@Keyed("household")
final class Household {
    record GetAlarm() {}

    @OnStart
    void start(HouseholdContext ctx) {
        ctx.actor("alarm", AlarmRef.spec());
    }

    @On
    AlarmRef alarm(GetAlarm query, HouseholdContext ctx) {
        return ctx.actor("alarm", AlarmRef.spec());
    }
}
