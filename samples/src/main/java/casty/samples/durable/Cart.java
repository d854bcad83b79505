package casty.samples.durable;

import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.util.HashMap;
import java.util.Map;

// region cart
/** A cart whose state survives a crash or restart of the process. */
@Actor
@Durable
@Keyed("cart")
final class Cart {
    record AddItem(String sku, int quantity) {}

    record CountItems() {}

    record Checkout() {}

    record Deliver() {}

    final String customer;
    Map<String, Integer> items = new HashMap<>();
    transient int questions;

    Cart(String customer) {
        this.customer = customer;
    }

    @On
    void addItem(AddItem order) {
        items.merge(order.sku(), order.quantity(), Integer::sum);
    }

    @On
    int countItems(CountItems question) {
        questions++;
        return items.values().stream().mapToInt(Integer::intValue).sum();
    }

    @On
    void checkout(Checkout order, CartContext ctx) {
        ctx.become(new CheckedOut());
    }

    /** Accepts no more items. The current behavior is durable too, so this still applies after a restart. */
    final class CheckedOut implements Behavior {
        @On
        int countItems(CountItems question) {
            return Cart.this.countItems(question);
        }

        @On
        void deliver(Deliver order, CartContext ctx) {
            ctx.deleteState();
        }
    }
}
// endregion cart
