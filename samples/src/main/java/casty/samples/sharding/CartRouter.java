package casty.samples.sharding;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.cluster.HashRing;
import java.util.Map;
import java.util.concurrent.CompletionStage;

// region router
/** Forwards each message to the shard of its customer. */
@Actor
final class CartRouter {
    private final Map<String, CartShardRef> shards;
    private final HashRing ring = new HashRing();

    CartRouter(Map<String, CartShardRef> shards) {
        this.shards = Map.copyOf(shards);
        shards.keySet().forEach(ring::addNode);
    }

    @On
    void add(CartShard.AddItem item) {
        shardOf(item.customer()).send(item);
    }

    @On
    CompletionStage<CartShard.Total> total(CartShard.GetTotal query) {
        return shardOf(query.customer()).askAsync(query);
    }

    private CartShardRef shardOf(String customer) {
        return ring.nodeOf(customer).map(shards::get).orElseThrow();
    }
}
// endregion router
