package dev.casty.tests.keys;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;

// region cart
@Actor
@Durable
@Keyed(value = "cart", idle = "10m")
final class Cart {
    record Add(String article) {}

    record GetItems() {}

    final String customer;
    List<String> items = new ArrayList<>();

    Cart(String customer) {
        this.customer = customer;
    }

    @On
    void add(Add order) {
        items.add(order.article());
    }

    @On
    List<String> getItems(GetItems query) {
        return List.copyOf(items);
    }
}
// endregion cart
