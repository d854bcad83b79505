package casty.samples.service;

import dev.casty.ReplyTo;
import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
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
    List<Item> items = new ArrayList<>();

    // The payment in progress, if any.
    ReplyTo<String> payer;
    List<Item> ordered = List.of();

    Cart(String customer) {
        this.customer = customer;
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
    void pay(Pay order, ReplyTo<String> receipt, CartContext ctx) {
        if (payer != null || items.isEmpty()) {
            receipt.fail(new RefusedException(payer != null ? "a payment is in progress" : "the cart is empty"));
            return;
        }
        payer = receipt;
        ordered = List.copyOf(items);
        items.clear();
        int cents = ordered.stream().mapToInt(Item::cents).sum();
        ctx.call(TillRef.of(ctx, customer), new Till.Charge(cents));
    }

    @OnResult(Till.class)
    void charged(Till.Charge charge, Result<String> result, CartContext ctx) {
        switch (result) {
            case Result.Done<String>(var receipt) -> payer.send(receipt);
            case Result.Refused<String>(var reason) -> {
                items.addAll(0, ordered);
                ctx.remind("expiry", EXPIRY, new Expire());
                payer.fail(new RefusedException(reason));
            }
            case Result.Unknown<String> _ -> payer.fail(new RefusedException("an operator has ended the payment"));
        }
        payer = null;
        ordered = List.of();
    }

    @On
    void expire(Expire event) {
        items.clear();
    }
}
