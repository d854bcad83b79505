package casty.samples.tracing;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** Takes payments. */
@Actor
final class Till {
    record Charge(String article, int cents) {}

    record GetSum() {}

    private int cents;

    /** The cart receives the reply as a message, because it sent the charge with {@code deliverTo}. */
    @On
    Cart.Paid charge(Charge charge) {
        cents += charge.cents();
        return new Cart.Paid(charge.article());
    }

    @On
    int sum(GetSum question) {
        return cents;
    }
}
