package dev.casty.benchmarks.carts;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

/** A cart that is looked up with {@code system.actor(name, spec)}. */
@Actor
@Durable
final class NamedCart {
    record Add(int quantity) {}

    record Count() {}

    final String customer;
    long items;

    NamedCart(String customer) {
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
