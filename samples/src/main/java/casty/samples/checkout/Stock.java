package casty.samples.checkout;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

// region stock
/** Tracks the shop's teapots. Teapots in a cart are held, so that no other cart can get them. */
@Actor
@Durable
@Keyed("stock")
final class Stock {
    /** Enough to last for days. A sold-out shop holds and charges nothing, so its books would agree trivially. */
    static final int TEAPOTS = 1_000_000_000;

    record Hold(CartRef cart, int teapots) {}

    record Release(CartRef cart) {}

    record Deliver(CartRef cart) {}

    record GetCount() {}

    record GetBuyers() {}

    record Count(int left, int held, int delivered) {}

    int left = TEAPOTS;
    int delivered;
    Map<CartRef, Integer> held = new HashMap<>();
    List<String> buyers = new ArrayList<>();

    @On
    void hold(Hold order, StockContext ctx) {
        boolean isEnough = order.teapots() <= left;
        if (isEnough) {
            left -= order.teapots();
            held.merge(order.cart(), order.teapots(), Integer::sum);
        }
        ctx.deliverTo(order.cart()).send(new Cart.Held(isEnough));
    }

    @On
    void release(Release order) {
        left += take(order.cart());
    }

    @On
    void deliver(Deliver order) {
        delivered += take(order.cart());
        buyers.add(order.cart().path());
    }

    private int take(CartRef cart) {
        var teapots = held.remove(cart);
        return teapots == null ? 0 : teapots;
    }

    @On
    Count count(GetCount question) {
        return new Count(
                left, held.values().stream().mapToInt(Integer::intValue).sum(), delivered);
    }

    @On
    List<String> buyers(GetBuyers question) {
        return List.copyOf(buyers);
    }
}
// endregion stock
