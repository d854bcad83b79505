package dev.casty.benchmarks.micro;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** Keeps a total that is small enough to be boxed without an allocation. */
@Actor
final class RecordTill {
    record Add(int cents) {}

    record Total() {}

    private int total;

    @On
    void add(Add add) {
        total = (total + add.cents()) % 100;
    }

    @On
    int total(Total query) {
        return total;
    }
}
