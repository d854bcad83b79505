package dev.casty.benchmarks.carts;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** A keyed cart that stays in memory for the whole benchmark. */
@Actor
@Durable
@Keyed(value = "cart", idle = "2h")
final class KeyedCart {
    record Add(int quantity) {}

    record Count() {}

    final String customer;
    long items;

    KeyedCart(String customer) {
        this.customer = customer;
        Activations.increment();
    }

    @On
    long add(Add order) {
        items += order.quantity();
        return items;
    }

    @On
    long count(Count query) {
        return items;
    }
}
