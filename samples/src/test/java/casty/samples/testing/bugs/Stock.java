package casty.samples.testing.bugs;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** The number of teapots left to sell. */
@Actor
final class Stock {
    record Take() {}

    int left = 3;

    /** Takes a teapot and returns the number left, or -1 if there was none. */
    @On
    int take(Take order) {
        return left == 0 ? -1 : --left;
    }
}
