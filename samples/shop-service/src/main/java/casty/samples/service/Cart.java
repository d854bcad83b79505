package casty.samples.service;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Queryable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** One customer's cart. It is emptied when it is paid, or half an hour after the last item was added. */
@Actor(Cart.Message.class)
@Durable
@Keyed("cart")
@Queryable
final class Cart {
    private static final Duration EXPIRY = Duration.ofMinutes(30);

    sealed interface Message {}

    record Add(Item item) implements Message {}

    record Remove(String article) implements Message {}

    record GetItems() implements Message {}

    record Pay() implements Message {}

    record Expire() implements Message {}

    record Item(String article, int cents) {}

    private final String customer;
    private final Bank bank;
    List<Item> items = new ArrayList<>();
    int orders;

    Cart(String customer, @Provided Bank bank) {
        this.customer = customer;
        this.bank = bank;
    }

    @On
    List<Item> add(Add order, CartContext ctx) {
        items.add(order.item());
        ctx.remind("expiry", EXPIRY, new Expire());
        return List.copyOf(items);
    }

    @On
    List<Item> remove(Remove order) {
        items.stream()
                .filter(each -> each.article().equals(order.article()))
                .findFirst()
                .ifPresent(items::remove);
        return List.copyOf(items);
    }

    @On
    List<Item> items(GetItems query) {
        return List.copyOf(items);
    }

    @On
    void pay(Pay order, ReplyTo<String> receipt) {
        if (items.isEmpty()) {
            receipt.fail(new RefusedException("the cart is empty"));
            return;
        }
        try {
            receipt.send(bank.charge(
                    customer + "-" + orders,
                    items.stream().mapToInt(Item::cents).sum()));
            orders++;
            items.clear();
        } catch (RefusedException refused) {
            receipt.fail(refused);
        }
    }

    @On
    void expire(Expire event) {
        items.clear();
    }
}
