package casty.samples.mixed;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;

// region cart
/** One handler for AddItem, and one for all other messages. */
@Actor(CartMessage.class)
final class Cart {
    private final List<String> items = new ArrayList<>();

    @On
    void add(CartMessage.AddItem item) {
        items.add(item.article());
    }

    @On
    void rest(CartMessage message, CartContext ctx) {
        switch (message) {
            case CartMessage.RemoveItem item -> items.remove(item.article());
            case CartMessage.Empty _ -> items.clear();
            case CartMessage.CountItems _ -> ctx.reply(items.size());
            case CartMessage.Describe _ -> ctx.reply("a cart with " + items);
            case CartMessage.AddItem _ -> throw new AssertionError("has a handler of its own");
        }
    }
}
// endregion cart
