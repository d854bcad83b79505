package shop;

import dev.casty.ActorSystem;
import dev.casty.annotation.*;
import java.util.List;

/** The first version of the order, to which the application is rolled back. */
@Actor
@Durable
@Queryable
@Keyed("order")
public final class Order {
    public record Add(long euros) {}

    public record Read() {}

    long total;

    Order(int number) {}

    static List<Long> totals(ActorSystem system) {
        throw new UnsupportedOperationException("this version has no view");
    }

    @On
    void add(Add order) {
        total += order.euros();
    }

    @On
    String read(Read query) {
        return total + " euros";
    }
}
