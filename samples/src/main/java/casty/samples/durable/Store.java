package casty.samples.durable;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import java.util.HashMap;
import java.util.Map;

// region store
/** Spawns a child cart for each customer. */
@Actor
@Durable
final class Store {
    record FindCart(String customer) {}

    Map<String, CartRef> carts = new HashMap<>();

    @OnStart
    void openCarts(StoreContext ctx) {
        carts.keySet().forEach(customer -> ctx.actor(customer, CartRef.spec(customer)));
    }

    @On
    CartRef findCart(FindCart question, StoreContext ctx) {
        return carts.computeIfAbsent(question.customer(), customer -> ctx.actor(customer, CartRef.spec(customer)));
    }
}
// endregion store
