package dev.casty.tests.topic;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Ignores;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Supervised;
import dev.casty.topic.Subscribes;
import dev.casty.topic.SubscriptionEnded;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A non-durable subscriber whose reactions the test writes. */
@Actor(refusals = Viewer.Rejected.class)
@Subscribes(Ticker.class)
@Ignores(Ticker.Noise.class)
@Supervised(maxRestarts = 1_000)
final class Viewer {
    /** Outlives the instances. */
    static final class Script {
        final List<Integer> prices = new ArrayList<>();
        final List<SubscriptionEnded> ends = new ArrayList<>();
        Consumer<ViewerContext> onStart = ctx -> {};
        BiConsumer<Integer, ViewerContext> onPrice = (cents, ctx) -> {};
    }

    record Run(Consumer<ViewerContext> step) {}

    static final class Rejected extends RuntimeException {
        private static final long serialVersionUID = 1;

        Rejected(String message) {
            super(message);
        }
    }

    private final Script script;

    Viewer(Script script) {
        this.script = script;
    }

    @OnStart
    void start(ViewerContext ctx) {
        script.onStart.accept(ctx);
    }

    @On
    void price(Ticker.Price price, ViewerContext ctx) {
        script.prices.add(price.cents());
        script.onPrice.accept(price.cents(), ctx);
    }

    @On
    void ended(SubscriptionEnded end) {
        script.ends.add(end);
    }

    @On
    void run(Run run, ViewerContext ctx) {
        run.step().accept(ctx);
    }
}
