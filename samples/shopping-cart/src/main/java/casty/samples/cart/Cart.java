package casty.samples.cart;

import casty.samples.cart.Order.Add;
import casty.samples.cart.Order.Remove;
import casty.samples.cart.Order.Voucher;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Supervised;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.Map;

// region cart
/** One customer's cart. Its fields are journaled, so they survive both an actor failure and a process restart. */
@Actor
@Durable
@Keyed("shopping-cart")
@Supervised(maxRestarts = Integer.MAX_VALUE)
final class Cart {
    record Take(Order order) {}

    enum Outcome {
        DONE,
        DONE_BEFORE,
        NUMBER_TAKEN
    }

    record GetSummary() {}

    record Summary(int orders, BigDecimal total) {}

    Map<String, Order> orders = new HashMap<>();
    Map<String, BigDecimal> items = new HashMap<>();
    BigDecimal discount = BigDecimal.ZERO;

    /** The parameter is the key: each customer has one cart. */
    Cart(String customer) {}

    @On
    Outcome take(Take message) {
        var order = message.order();
        var known = orders.putIfAbsent(order.number(), order);
        if (known != null) {
            return known.equals(order) ? Outcome.DONE_BEFORE : Outcome.NUMBER_TAKEN;
        }
        switch (order) {
            case Add add ->
                items.merge(add.article(), add.price().multiply(BigDecimal.valueOf(add.quantity())), BigDecimal::add);
            case Remove remove -> items.remove(remove.article());
            case Voucher voucher -> {
                // A deliberate bug: divide() throws if the result is a non-terminating decimal, as in 10 / 3.
                var part = total().divide(BigDecimal.valueOf(voucher.parts()));
                discount = discount.add(part.setScale(2, RoundingMode.HALF_EVEN));
            }
        }
        return Outcome.DONE;
    }

    @On
    Summary summary(GetSummary question) {
        return new Summary(orders.size(), total());
    }

    private BigDecimal total() {
        return items.values().stream().reduce(BigDecimal.ZERO, BigDecimal::add).subtract(discount);
    }
}
// endregion cart
