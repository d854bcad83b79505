package dev.casty.benchmarks.testing;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.util.function.Function;

/** A gateway to a bank. The implementation is a parameter, for tests that have no fakes. */
@Actor
final class Bank {
    record Charge(int cents) {}

    record Receipt(int number) {}

    final Function<Charge, Receipt> line;

    Bank(Function<Charge, Receipt> line) {
        this.line = line;
    }

    @On
    Receipt charge(Charge charge) {
        return line.apply(charge);
    }
}
