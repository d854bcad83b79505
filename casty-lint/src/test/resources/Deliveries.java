import dev.casty.ActorContext;
import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Prefix;
import java.time.Duration;
import java.util.List;

@Actor
@Durable
final class Deliveries {
    record Go(StockRef stock) {}

    @On
    void go(Go go, DeliveriesContext ctx) {
        var order = new Stock.Reserve();
        ctx.deliverTo(go.stock()).send(order);
        ctx.deliverTo(go.stock()).ask(order); // CASTY-0606
        (ctx.deliverTo(go.stock())).askAsync(order, Duration.ofSeconds(1)); // CASTY-0606
        go.stock().ask(order);

        var reliable = ctx.deliverTo(go.stock());
        reliable.send(order);
        reliable.ask(order); // CASTY-0606
        List.of(order).forEach(reliable::askAsync); // CASTY-0606

        var reassigned = ctx.deliverTo(go.stock());
        reassigned.send(order);
        reassigned = go.stock();
        reassigned.ask(order);

        deliverTo(go.stock()).ask(order);
        Volatile.helper(ctx, go.stock());
    }

    private static StockRef deliverTo(StockRef stock) {
        return stock;
    }

    static final class Closed implements Behavior {
        @On
        void go(Go go, ActorContext<?> ctx) {
            ctx.deliverTo(go.stock()).send(new Stock.Reserve());
        }
    }

    @Actor
    @Prefix("Inner")
    static final class NestedInADurableActor {
        @On
        void go(Go go, InnerContext ctx) {
            ctx.deliverTo(go.stock()).send(new Stock.Reserve()); // CASTY-0607
        }
    }
}

@Actor
final class Volatile {
    record Go(StockRef stock) {}

    @OnStart
    void start(ActorContext<?> ctx) {
        ctx.children().forEach(ctx::deliverTo); // CASTY-0607
    }

    @On
    void go(Go go, VolatileContext ctx) {
        ctx.deliverTo(go.stock()).send(new Stock.Reserve()); // CASTY-0607
    }

    void ownHelper(VolatileContext ctx, StockRef stock) {
        ctx.deliverTo(stock).send(new Stock.Reserve()); // CASTY-0607
    }

    @SuppressWarnings("CASTY-0607")
    void suppressed(VolatileContext ctx, StockRef stock) {
        ctx.deliverTo(stock).send(new Stock.Reserve());
    }

    static void helper(ActorContext<?> ctx, StockRef stock) {
        ctx.deliverTo(stock).send(new Stock.Reserve());
    }

    static void helperOfADurableActor(DeliveriesContext ctx, StockRef stock) {
        ctx.deliverTo(stock).send(new Stock.Reserve());
    }

    abstract static class Shared implements Behavior {
        @On
        void go(Go go, ActorContext<?> ctx) {
            ctx.deliverTo(go.stock()).send(new Stock.Reserve());
        }
    }

    static final class Closed implements Behavior {
        @On
        void go(Go go, ActorContext<?> ctx) {
            ctx.deliverTo(go.stock()).send(new Stock.Reserve()); // CASTY-0607
        }
    }

    @Actor
    @Durable
    static final class Nested {
        @On
        void go(Go go, ActorContext<?> ctx) {
            ctx.deliverTo(go.stock()).send(new Stock.Reserve());
        }
    }
}

@Actor
final class Stock {
    record Reserve() {}

    @On
    void reserve(Reserve order) {}
}
