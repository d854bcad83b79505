package dev.casty.benchmarks.topics;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.stream.EventPosition;
import dev.casty.topic.Subscribes;
import dev.casty.topic.SubscriptionEnded;

/** Casty's subscriber. */
@Actor
@Subscribes(Ticker.class)
final class Screen {
    private final TickerRef ticker;
    private final Audience.Progress progress;

    Screen(TickerRef ticker, Audience.Progress progress) {
        this.ticker = ticker;
        this.progress = progress;
    }

    @OnStart
    void start(ScreenContext ctx) {
        var _ = ctx.subscribe(ticker, EventPosition.START);
    }

    @On
    void quote(Quote quote) {
        progress.take(quote);
    }

    /** The audience then reports the missing events. */
    @On
    void ended(SubscriptionEnded end) {
        System.out.println(end);
    }
}
