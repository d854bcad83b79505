package casty.samples.evolution;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.StableName;
import java.time.LocalDate;

// region wrong
/** An incompatible version, which reuses the name of a stored field for a different type. */
@Actor
@Durable
@StableName("shop.Cart")
@SuppressWarnings("CASTY-0209") // the current Cart has the same stable name
final class WrongCart {
    record Ship() {}

    @StableName("orders")
    String orderedBy = "";

    LocalDate shipped = LocalDate.EPOCH;

    @On
    void ship(Ship order) {
        shipped = LocalDate.of(2026, 11, 23);
    }
}
// endregion wrong
