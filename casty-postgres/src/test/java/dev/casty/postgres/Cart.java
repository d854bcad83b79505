package dev.casty.postgres;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Queryable;
import dev.casty.annotation.StableName;
import java.util.HashMap;
import java.util.Map;

// region cart
/** A cart whose state can be queried with SQL. */
@Actor
@Durable
@Queryable
@StableName("shop.Cart")
final class Cart {
    record Add(String sku, int pieces) {}

    record Pay() {}

    Map<String, Integer> items = new HashMap<>();
    boolean paid;

    @On
    int add(Add msg) {
        return items.merge(msg.sku(), msg.pieces(), Integer::sum);
    }

    @On
    void pay(Pay msg) {
        paid = true;
    }
}
// endregion cart
