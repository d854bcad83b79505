package casty.samples.evolution.before;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.StableName;
import java.time.Duration;

/** The first version of an order. */
@Actor
@Durable
@StableName("shop.Order")
@SuppressWarnings("CASTY-0209") // the current Order has the same stable name
public final class Order {
    public record Place(String name, String city, double euros) {}

    // region before
    record Customer(String name, String city) {}

    Customer customer = new Customer("", "");
    double total;
    boolean placed;

    @StableName("shop.Order$AddFee")
    public record AddFee(double amount) {}

    @On
    void addFee(AddFee fee) {
        total += fee.amount();
    }
    // endregion before

    @On
    void place(Place order, OrderContext ctx) {
        customer = new Customer(order.name(), order.city());
        total = order.euros();
        placed = true;
        ctx.remind("late fee", Duration.ofDays(30), new AddFee(20));
    }
}
