package dev.casty.dashboard;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** An emitter to which a {@link Display} subscribes. */
@Actor
@Durable
@Keyed("gauge")
@Emits(Gauge.Reading.class)
final class Gauge {
    record Reading(int value) {}

    @On
    void publish(Reading reading, GaugeContext ctx) {
        ctx.emit(reading);
    }
}
