package dev.casty.postgres;

import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Queryable;
import dev.casty.annotation.Sensitive;
import dev.casty.annotation.StableName;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** An actor of which only some fields are queryable. */
@Actor
@Durable
@StableName("shop.Parcel")
final class Parcel {
    record Write(String note, String key) {}

    record Weigh(double grams) {}

    record Price(BigDecimal price) {}

    record Send(String to) {}

    record Burn() {}

    record Address(String city, @Sensitive String street) {}

    @Queryable
    Map<String, String> notes = new HashMap<>();

    @Queryable
    double grams;

    @Queryable
    BigDecimal price = BigDecimal.ZERO;

    @Queryable
    Address address = new Address("", "");

    @Queryable
    Instant sent = Instant.EPOCH;

    String secret = "nobody asks for it";

    @On
    void write(Write msg) {
        notes.put(msg.key(), msg.note());
    }

    @On
    void weigh(Weigh msg) {
        grams = msg.grams();
    }

    @On
    void price(Price msg) {
        price = msg.price();
    }

    @On
    void send(Send msg, ParcelContext ctx) {
        address = new Address(msg.to(), "12 Main Street");
        sent = Instant.parse("2026-12-24T18:00:00Z");
        ctx.become(new Sent());
    }

    @On
    void burn(Burn msg, ParcelContext ctx) {
        ctx.deleteState();
    }

    static final class Sent implements Behavior {
        @On
        void burn(Burn msg, ParcelContext ctx) {
            ctx.deleteState();
        }
    }
}
