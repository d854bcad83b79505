package dev.casty.tests.streams;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;
import dev.casty.stream.Emitted;

// region exporter
@Actor
@Keyed("exporter")
final class Exporter {
    private final String customer;
    private final Warehouse warehouse;

    Exporter(String customer, @Provided Warehouse warehouse) {
        this.customer = customer;
        this.warehouse = warehouse;
    }

    @On
    @Retry(maxBackoff = "5s")
    void export(Emitted<Cart.Event> emitted) {
        warehouse.insertIfAbsent(emitted.position(), customer, emitted.event());
    }
}
// endregion exporter
