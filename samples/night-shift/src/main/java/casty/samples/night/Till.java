package casty.samples.night;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Retry;
import dev.casty.annotation.Sensitive;

/** Takes the money. */
@Actor
final class Till {
    record Charge(@Sensitive String card, int articles) {}

    private int sold;

    /** There is one card that it can't read, however often it tries. */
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
