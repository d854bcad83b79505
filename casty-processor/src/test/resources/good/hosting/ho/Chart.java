package ho;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Ignores;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import dev.casty.topic.Subscribes;
import dev.casty.topic.SubscriptionEnded;

/** A subscriber that handles one event with its position, and ignores the other. */
@Actor
@Subscribes(Prices.class)
@Ignores(Prices.Closed.class)
final class Chart {
    private EventPosition position = EventPosition.START;

    @OnStart
    void start(ChartContext ctx) {
        ctx.subscribe(PricesRef.of(ctx, "EUR"), position);
    }

    @On
    void changed(Emitted<Prices.Changed> event) {
        position = event.position();
    }

    @On
    void ended(SubscriptionEnded end) {}
}
