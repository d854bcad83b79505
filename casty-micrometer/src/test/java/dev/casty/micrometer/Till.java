package dev.casty.micrometer;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

/** A durable actor that sums payments. */
@Actor
@Durable
final class Till {
    record Pay(int amount) {}

    record Break() {}

    int total;

    @On
    int pay(Pay msg) {
        total += msg.amount();
        return total;
    }

    @On
    void breakDown(Break msg) {
        throw new IllegalStateException("on purpose");
    }
}
