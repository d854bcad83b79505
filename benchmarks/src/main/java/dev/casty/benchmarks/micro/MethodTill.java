package dev.casty.benchmarks.micro;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** Does what {@link RecordTill} does, with operations. */
@Actor(methods = true)
final class MethodTill {
    private int total;

    @On
    void add(int cents) {
        total = (total + cents) % 100;
    }

    @On
    int total() {
        return total;
    }
}
