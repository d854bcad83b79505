package dev.casty.journal.tool;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Holds items, and delivers each to a warehouse. */
@Actor
@Durable
final class Parcel {
    record Put(String what) {}

    record Look() {}

    record Call() {}

    private final WarehouseRef warehouse;

    Map<String, Integer> things = new LinkedHashMap<>();

    Parcel(WarehouseRef warehouse) {
        this.warehouse = warehouse;
    }

    @On
    void put(Put order, ParcelContext ctx) {
        things.merge(order.what(), 1, Integer::sum);
        ctx.deliverTo(warehouse).send(new Warehouse.Take(order.what()));
        ctx.remind("call", Duration.ofDays(100), new Call());
    }

    @On
    void call(Call order) {
        things.clear();
    }

    @On
    List<String> look(Look question) {
        return List.copyOf(things.keySet());
    }
}
