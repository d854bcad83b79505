package dev.casty.benchmarks.carts;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** A keyed cart that is passivated soon after each call. */
@Actor
@Durable
@Keyed(value = "passivated", idle = CartId.IDLE_MILLIS + "ms")
final class ColdCart {
    record Add(int quantity) {}

    record Count() {}

    final String customer;
    long items;

    ColdCart(String customer) {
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
