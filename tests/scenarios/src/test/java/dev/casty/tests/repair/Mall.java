package dev.casty.tests.repair;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** A parent that spawns its durable child only on request, and is passivated once the child has stopped. */
@Actor
@Durable
@Keyed(value = "kiosk-mall", idle = "10s")
final class Mall {
    record Open() {}

    int openings;

    @On
    KioskRef open(Open order, MallContext ctx) {
        openings++;
        return ctx.actor("kiosk", KioskRef.spec());
    }
}
