package dev.casty.dashboard;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Sensitive;
import dev.casty.annotation.Supervised;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/** A durable shopping cart whose state has a sensitive field. */
@Actor
@Durable
@Supervised(maxRestarts = Integer.MAX_VALUE)
final class Cart {
    record Add(String article, int pieces, BigDecimal price) {}

    record Remove(String article) {}

    // region pay
    record Pay(@Sensitive String card) {}
    // endregion pay

    record Expire() {}

    record Line(int pieces, BigDecimal price) {}

    Map<String, Line> lines = new LinkedHashMap<>();

    @Sensitive
    String card = "";

    Instant changed = Instant.parse("2026-03-01T09:30:00Z");

    @On
    void add(Add add, CartContext ctx) {
        if (add.pieces() < 1) {
            throw new IllegalArgumentException("can't add " + add.pieces() + " pieces of " + add.article());
        }
        lines.put(add.article(), new Line(add.pieces(), add.price()));
        changed = changed.plusSeconds(60);
        ctx.remind("expiry", Duration.ofDays(30), new Expire());
    }

    @On
    void remove(Remove remove) {
        lines.remove(remove.article());
    }

    @On
    void pay(Pay pay, CartContext ctx) {
        card = pay.card();
        ctx.deliverTo(ctx.system().actor("till", TillRef.spec())).send(new Till.Charge(card));
    }

    @On
    void expire(Expire event) {
        lines.clear();
    }
}
