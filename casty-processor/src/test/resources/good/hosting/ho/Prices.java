package ho;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

@Actor
@Durable
@Keyed("prices")
@Emits(Prices.Event.class)
final class Prices {
    sealed interface Event {}

    record Changed(int cents) implements Event {}

    record Closed() implements Event {}

    Prices(String currency) {}

    @On
    void publish(Changed price, PricesContext ctx) {
        ctx.emit(price);
    }
}
