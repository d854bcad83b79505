package dev.casty.benchmarks.repair;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.time.Duration;

/** An actor that is passivated with a pending reminder, or with a dead letter for the {@link Bookkeeper}. */
@Actor
@Durable
@Keyed(value = "outlet", idle = "2s")
final class Shop {
    private static final Duration LONGER_THAN_A_RUN = Duration.ofDays(70);

    record Remind() {}

    record Ring() {}

    record Sell() {}

    record Changes() {}

    final int number;
    int changes;

    Shop(int number) {
        this.number = number;
    }

    @On
    int remind(Remind order, ShopContext ctx) {
        ctx.remind("ring", LONGER_THAN_A_RUN, new Ring());
        return ++changes;
    }

    @On
    void ring(Ring reminder) {
        changes++;
    }

    @On
    int sell(Sell order, ShopContext ctx) {
        ctx.deliverTo(BookkeeperRef.of(ctx)).send(new Bookkeeper.Book(1));
        return ++changes;
    }

    @On
    int changes(Changes query) {
        return changes;
    }
}
