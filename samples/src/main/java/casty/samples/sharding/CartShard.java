package casty.samples.sharding;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.util.HashMap;
import java.util.Map;

// region shard
/** Holds the carts of the customers that the ring assigns to it. */
@Actor
final class CartShard {
    record AddItem(String customer, int cents) {}

    record GetTotal(String customer) {}

    record Total(int cents, String shard) {}

    private final Map<String, Integer> totals = new HashMap<>();

    @On
    void add(AddItem item) {
        totals.merge(item.customer(), item.cents(), Integer::sum);
    }

    @On
    Total total(GetTotal query, CartShardContext ctx) {
        return new Total(totals.getOrDefault(query.customer(), 0), ctx.self().path());
    }
}
// endregion shard
