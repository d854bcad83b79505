package casty.samples.readme;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

// region stock
@Actor(Stock.Message.class)
final class Stock {
    sealed interface Message {}

    record Sold(int pieces) implements Message {}

    record Returned(int pieces) implements Message {}

    private int left = 100;

    @On
    int sold(Sold sale) {
        return left -= sale.pieces();
    }

    // region returned
    @On
    int returned(Returned goods) {
        return left += goods.pieces();
    }
    // endregion returned
}
// endregion stock
