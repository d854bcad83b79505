package casty.samples.timers;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

// region cart
/** Empties itself when nothing has been added for a while, even if the process restarts in the meantime. */
@Actor
@Durable
final class Cart {
    record AddItem(String article) {}

    record Expire() {}

    record GetItems() {}

    private final Duration timeout;
    List<String> items = new ArrayList<>();

    Cart(Duration timeout) {
        this.timeout = timeout;
    }

    @On
    void add(AddItem item, CartContext ctx) {
        items.add(item.article());
        ctx.remind("expiry", timeout, new Expire());
    }

    @On
    void expire(Expire event) {
        items.clear();
    }

    @On
    List<String> items(GetItems query) {
        return List.copyOf(items);
    }
}
// endregion cart
