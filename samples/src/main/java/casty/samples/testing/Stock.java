package casty.samples.testing;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

// region stock
/** Tracks the number of teapots in stock. */
@Actor
@Durable
final class Stock {
    record Take() {}

    int left = 3;

    /** Takes one teapot and returns the number left, or -1 if the stock was already empty. */
    @On
    int take(Take order) {
        return left == 0 ? -1 : --left;
    }
}
// endregion stock
