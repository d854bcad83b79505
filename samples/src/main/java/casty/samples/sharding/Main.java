package casty.samples.sharding;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.cluster.HashRing;
import java.util.HashMap;
import java.util.List;
import java.util.stream.IntStream;

/** Demonstrates consistent hashing: how few keys a new shard moves, and a router in front of three shards. */
final class Main {
    void main() {
        IO.println("-- a ring");
        growRing();
        IO.println("-- a router");
        route();
    }

    private static void growRing() {
        // region ring
        var ring = new HashRing();
        List.of("shard-1", "shard-2", "shard-3").forEach(ring::addNode);
        IO.println("ada belongs to " + ring.nodeOf("ada").orElseThrow());
        IO.println("her first two choices: " + ring.preferenceList("ada", 2));

        var grown = new HashRing(ring);
        grown.addNode("shard-4");
        long moved = IntStream.range(0, 10_000)
                .mapToObj(number -> "customer-" + number)
                .filter(key -> !grown.nodeOf(key).equals(ring.nodeOf(key)))
                .count();
        IO.println("a fourth shard moves " + moved + " of 10000 keys");
        // endregion ring
    }

    private static void route() {
        // region route
        try (var cluster = DevelopmentCluster.start(3)) {
            var system = cluster.node(0);
            var shards = new HashMap<String, CartShardRef>();
            for (var name : List.of("shard-1", "shard-2", "shard-3")) {
                shards.put(name, system.actor(name, CartShardRef.spec().scope(ClusterScope.cluster())));
            }
            CartRouterRef router = system.actor("router", CartRouterRef.spec(shards));

            router.send(new CartShard.AddItem("ada", 2999));
            router.send(new CartShard.AddItem("bob", 4999));
            router.send(new CartShard.AddItem("ada", 500));
            IO.println("ada: " + router.ask(new CartShard.GetTotal("ada")));
            IO.println("bob: " + router.ask(new CartShard.GetTotal("bob")));
        }
        // endregion route
    }
}
