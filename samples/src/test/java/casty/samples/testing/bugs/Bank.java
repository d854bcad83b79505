package casty.samples.testing.bugs;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** A gateway to a bank that charges customers. */
@Actor
final class Bank {
    record Charge(int amount) {}

    record Receipt(int number) {}

    @On
    Receipt charge(Charge charge) {
        return new Receipt(0);
    }
}
