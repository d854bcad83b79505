package casty.samples.development;

import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.DevelopmentCluster;
import java.time.Duration;

/** Demonstrates a failover in one JVM: starts three nodes, and kills the node that runs a durable actor. */
final class Main {
    void main() {
        // region failover
        var timeout = Duration.ofMinutes(1);
        try (var cluster = DevelopmentCluster.start(3)) {
            WishlistRef wishlist = WishlistRef.of(cluster.node(0), "ada");
            var before = wishlist.once("wish-1").ask(new Wishlist.Add("teapot"), timeout);
            IO.println("before the failure: " + before.articles());

            var nodeIds = cluster.nodes().stream().map(ClusterSystem::nodeId).toList();
            int owner = nodeIds.indexOf(before.nodeId());
            cluster.kill(owner);

            WishlistRef fromSurvivor = WishlistRef.of(cluster.node((owner + 1) % 3), "ada");
            var after = fromSurvivor.once("wish-2").ask(new Wishlist.Add("kettle"), timeout);
            IO.println("after the failover: " + after.articles());
            IO.println("on another node: " + !after.nodeId().equals(before.nodeId()));
        }
        // endregion failover
    }
}
