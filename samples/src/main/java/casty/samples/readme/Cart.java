package casty.samples.readme;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

// region cart
@Actor(methods = true)
final class Cart {
    private int total;

    @On
    void add(int cents) {
        total += cents;
    }

    @On
    int total() {
        return total;
    }
}
// endregion cart
