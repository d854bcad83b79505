package dev.casty.tests.telemetry;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import java.time.Duration;

/** A keyed actor that calls, delivers and emits. */
@Actor
@Durable
@Keyed(value = "measured-buyer", idle = "1m")
@Emits(value = Buyer.Bought.class, to = Vendor.class)
final class Buyer {
    record Buy(Vendor.Answer answer) {}

    record Complain() {}

    record Bought() {}

    final String name;

    Buyer(String name) {
        this.name = name;
    }

    @On
    void buy(Buy order, BuyerContext ctx) {
        ctx.call(VendorRef.of(ctx, name), new Vendor.Quote(order.answer()), Duration.ofSeconds(10));
        ctx.emit(new Bought());
    }

    @OnResult(Vendor.class)
    void quoted(Vendor.Quote call, Result<Integer> result) {}

    @On
    void complain(Complain order, BuyerContext ctx) {
        ctx.deliverTo(VendorRef.of(ctx, name)).send(new Vendor.Poison());
    }
}
