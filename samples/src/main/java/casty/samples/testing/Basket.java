package casty.samples.testing;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

// region basket
/** Empties itself half an hour after the last article was added. */
@Actor
@Durable
final class Basket {
    record Add(String article) {}

    record Articles() {}

    record Expire() {}

    List<String> articles = new ArrayList<>();

    @On
    void add(Add item, BasketContext ctx) {
        articles.add(item.article());
        ctx.remind("expiry", Duration.ofMinutes(30), new Expire());
    }

    @On
    List<String> articles(Articles query) {
        return List.copyOf(articles);
    }

    @On
    void expire(Expire event) {
        articles.clear();
    }
}
// endregion basket
