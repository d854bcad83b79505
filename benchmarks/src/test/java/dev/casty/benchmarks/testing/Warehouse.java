package dev.casty.benchmarks.testing;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.util.function.Consumer;

/** A warehouse that packs paid orders. The implementation is a parameter, for tests that have no probes. */
@Actor
final class Warehouse {
    final Consumer<Order.Paid> packer;

    Warehouse(Consumer<Order.Paid> packer) {
        this.packer = packer;
    }

    @On
    void pack(Order.Paid order) {
        packer.accept(order);
    }
}
