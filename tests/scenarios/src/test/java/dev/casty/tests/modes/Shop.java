package dev.casty.tests.modes;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A named actor with a constructor argument and a durable child. It has no state until it receives a credit. */
@Actor
@Durable
final class Shop {
    record RefundLater(PurseRef to, int number, Duration delay) {}

    record Refund(PurseRef to, int number) {}

    record Read() {}

    record Close() {}

    private final String city;
    List<String> received = new ArrayList<>();

    Shop(String city) {
        this.city = city;
    }

    /** Pays refunds, without its parent having to write anything. */
    @Actor
    @Durable
    static final class Till {
        @On
        void refundLater(RefundLater order, Shop_TillContext ctx) {
            ctx.remind("refund-" + order.number(), order.delay(), new Refund(order.to(), order.number()));
        }

        @On
        void refund(Refund order, Shop_TillContext ctx) {
            ctx.deliverTo(order.to()).send(new Purse.Credit(order.number()));
        }
    }

    @OnStart
    void start(ShopContext ctx) {
        ctx.actor("till", Shop_TillRef.spec());
    }

    @On
    void refundLater(RefundLater order, ShopContext ctx) {
        ctx.actor("till", Shop_TillRef.spec()).ask(order);
    }

    @On
    void credit(Purse.Credit credit) {
        received.add(credit.number() + " in " + city);
    }

    @On
    List<String> read(Read query) {
        return List.copyOf(received);
    }

    @On
    void close(Close order, ShopContext ctx) {
        ctx.deleteState();
    }
}
