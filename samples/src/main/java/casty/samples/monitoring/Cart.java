package casty.samples.monitoring;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** Counts its items, and fails on a negative quantity. */
@Actor
final class Cart {
    record Add(int count) {}

    private int items;

    @On
    int add(Add msg) {
        if (msg.count() < 0) {
            throw new IllegalArgumentException("invalid count: " + msg.count());
        }
        items += msg.count();
        return items;
    }
}
