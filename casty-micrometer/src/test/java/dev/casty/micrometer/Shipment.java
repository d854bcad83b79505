package dev.casty.micrometer;

import dev.casty.annotation.Emits;
import dev.casty.annotation.EventLog;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.Limit;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;

/** A saga with a limit and an event log, whose meters exist only in programs that use them. */
@Saga
@Keyed("shipment")
@Emits(Shipment.Shipped.class)
@EventLog
abstract class Shipment {
    record Order() {}

    record Shipped() {}

    Shipment(int number) {}

    @Start
    void order(Order order) {}

    @Step
    @Limit(name = "carrier", concurrent = 1)
    void ship(ShipmentContext ctx) {
        ctx.emit(new Shipped());
    }
}
