package casty.samples.development;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.cluster.ClusterSystem;
import java.util.ArrayList;
import java.util.List;

// region wishlist
/** A customer's wishlist. Its reply names the node that it runs on. */
@Actor
@Durable
@Keyed("wishlist")
final class Wishlist {
    record Add(String article) {}

    record Contents(List<String> articles, String nodeId) {}

    List<String> articles = new ArrayList<>();

    Wishlist(String customer) {}

    @On
    Contents add(Add wish, WishlistContext ctx) {
        articles.add(wish.article());
        var node = ClusterSystem.of(ctx.system());
        return new Contents(List.copyOf(articles), node.nodeId());
    }
}
// endregion wishlist
