package dev.casty.micrometer;

import dev.casty.annotation.On;
import dev.casty.annotation.Projection;

@Projection(value = "shipments", of = Shipment.class)
final class Shipments {
    @On
    void shipped(Shipment.Shipped event) {}
}
