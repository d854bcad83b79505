package casty.samples.night;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** One customer's cart, which is replicated to every node. */
@Actor
@Durable
final class Cart {
    record Add(String article) {}

    record Pay(String card) {}

    record Expire() {}

    private final TillRef till;

    List<String> articles = new ArrayList<>();

    Cart(TillRef till) {
        this.till = till;
    }

    @On
    int add(Add add, CartContext ctx) {
        articles.add(add.article());
        ctx.remind("expiry", Duration.ofDays(30), new Expire());
        return articles.size();
    }

    @On
    void pay(Pay pay, CartContext ctx) {
        ctx.deliverTo(till).send(new Till.Charge(pay.card(), articles.size()));
    }

    @On
    void expire(Expire event) {
        articles.clear();
    }
}
