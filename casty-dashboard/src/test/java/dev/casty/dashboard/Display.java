package dev.casty.dashboard;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.stream.EventPosition;
import dev.casty.topic.Subscribes;
import dev.casty.topic.SubscriptionEnded;

@Actor
@Subscribes(Gauge.class)
final class Display {
    record Connect() {}

    @On
    void connect(Connect order, DisplayContext ctx) {
        ctx.subscribe(GaugeRef.of(ctx), EventPosition.START);
    }

    @On
    void show(Gauge.Reading reading) {}

    @On
    void ended(SubscriptionEnded end) {}
}
