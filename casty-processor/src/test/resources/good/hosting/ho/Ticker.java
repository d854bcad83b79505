package ho;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.stream.EventPosition;
import dev.casty.topic.Subscribes;
import dev.casty.topic.SubscriptionEnded;

/** A durable subscriber with operations, which handles all events through their sealed supertype. */
@Actor(methods = true)
@Durable
@Subscribes(Prices.class)
final class Ticker {
    @On
    void follow(String currency, TickerContext ctx) {
        ctx.subscribe(PricesRef.of(ctx, currency), EventPosition.START);
    }

    @On(Prices.Event.class)
    void any(Prices.Event event) {}

    @On(SubscriptionEnded.class)
    void ended(SubscriptionEnded end) {}
}
