package casty.samples.night;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Retry;
import dev.casty.annotation.Sensitive;

/** Charges cards. */
@Actor
final class Till {
    record Charge(@Sensitive String card, int articles) {}

    private int sold;

    /** Fails on every attempt if the card number has the wrong length. */
    @On
    @Retry(maxAttempts = 3)
    int charge(Charge charge) {
        if (charge.card().length() != 16) {
            throw new IllegalArgumentException(
                    "a card has 16 digits, not " + charge.card().length());
        }
        sold += charge.articles();
        return sold;
    }
}
