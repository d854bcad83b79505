package dev.casty.tests.topic;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Supervised;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import dev.casty.topic.Subscribes;
import dev.casty.topic.SubscriptionEnded;
import java.util.ArrayList;
import java.util.List;

/** A durable subscriber that stores its position, and so applies each event exactly once. */
@Actor(methods = true, refusals = Viewer.Rejected.class)
@Durable
@Keyed("chart")
@Subscribes(Ticker.class)
@Supervised(maxRestarts = 1_000)
final class Chart {
    EventPosition position = EventPosition.START;
    List<Integer> prices = new ArrayList<>();
    int ends;

    Chart(String id) {}

    @OnStart
    void start(ChartContext ctx) {
        ctx.subscribe(TickerRef.of(ctx, "eur"), position);
    }

    @On(Emitted.class)
    void event(Emitted<Ticker.Event> event) {
        position = event.position();
        if (event.event() instanceof Ticker.Price(var cents)) {
            prices.add(cents);
        }
    }

    @On(SubscriptionEnded.class)
    void ended(SubscriptionEnded end) {
        ends++;
    }

    @On
    void subscribeAndRefuse(ChartContext ctx) {
        ctx.subscribe(TickerRef.of(ctx, "eur"), position);
        throw new Viewer.Rejected("one subscription is enough");
    }

    @On
    void delete(ChartContext ctx) {
        ctx.deleteState();
    }

    @On
    void fail() {
        prices.clear();
        throw new IllegalStateException("an unrelated failure");
    }

    @On
    List<Integer> prices() {
        return ends == 0 ? List.copyOf(prices) : List.of(-ends);
    }
}
