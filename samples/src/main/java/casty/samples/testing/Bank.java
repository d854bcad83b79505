package casty.samples.testing;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** A gateway to a bank. In this sample, every charge succeeds. */
@Actor
final class Bank {
    record Charge(String order, int cents) {}

    record Receipt(String order) {}

    @On
    Receipt charge(Charge charge) {
        return new Receipt(charge.order());
    }
}
