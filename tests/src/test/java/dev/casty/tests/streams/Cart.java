package dev.casty.tests.streams;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.util.HashMap;
import java.util.Map;

// region cart
@Actor
@Durable
@Keyed("basket")
@Emits(
        value = Cart.Event.class,
        to = {Popularity.class, Exporter.class})
final class Cart {
    sealed interface Event {}

    record Added(String article, int pieces) implements Event {}

    record Abandoned() implements Event {}
    // endregion cart

    record Add(String article, int pieces) {}

    record Abandon() {}

    record Items() {}

    Map<String, Integer> items = new HashMap<>();

    Cart(String customer) {}

    @On
    void add(Add order, CartContext ctx) {
        items.merge(order.article(), order.pieces(), Integer::sum);
        ctx.emit(new Added(order.article(), order.pieces()));
    }

    @On
    void abandon(Abandon order, CartContext ctx) {
        ctx.emit(new Abandoned());
        ctx.deleteState();
    }

    @On
    Map<String, Integer> items(Items query) {
        return Map.copyOf(items);
    }
}
