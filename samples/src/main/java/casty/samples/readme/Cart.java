package casty.samples.readme;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

// region cart
@Actor(Cart.Message.class)
final class Cart {
    sealed interface Message {}

    record Add(int cents) implements Message {}

    record GetTotal() implements Message {}

    private int total;

    // region add
    @On
    void add(Add item) {
        total += item.cents();
    }
    // endregion add

    @On
    int total(GetTotal query) {
        return total;
    }
}
// endregion cart
