package dev.casty.benchmarks.testing;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A basket that empties itself some time after the last article. The timeout is a parameter, for real-time tests. */
@Actor
@Durable
final class Basket {
    record Add(String article) {}

    record Articles() {}

    record Expire() {}

    final Duration patience;
    List<String> articles = new ArrayList<>();

    Basket(Duration patience) {
        this.patience = patience;
    }

    @On
    void add(Add item, BasketContext ctx) {
        articles.add(item.article());
        ctx.remind("expiry", patience, new Expire());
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
