package schema;

import dev.casty.Behavior;
import dev.casty.annotation.*;
import java.time.*;
import java.util.*;

/** Has a line of each kind in {@code casty.schema}, which also knows an earlier version of it. */
@Actor
@Durable
@StableName("shop.Cart")
final class Cart {
    record Add(String sku, int pieces) {}

    record Close() {}

    enum Stage {
        OPEN,
        PAID
    }

    sealed interface Payment {}

    record Card(YearMonth until) implements Payment {}

    record Cash() implements Payment {}

    record Line(@StableName("quantity") long pieces, Optional<Instant> at) {}

    Map<String, Line> lines = new HashMap<>();
    Stage stage = Stage.OPEN;
    Payment payment;
    long orders;

    Cart(String customer) {}

    @On
    long add(Add order) {
        return orders += Instant.now().getNano();
    }

    @On
    void close(Close order, CartContext ctx) {
        ctx.become(new Closed(1));
    }

    static final class Closed implements Behavior {
        final int code;

        Closed(int code) {
            this.code = code;
        }

        @On
        void close(Close order) {}
    }

    @Actor
    @Durable
    static final class Saved {
        @SaveState
        Duration save() {
            return Duration.ZERO;
        }

        @LoadState
        void load(Duration saved) {}

        @On
        void close(Close order) {}
    }
}
