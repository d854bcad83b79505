package shop;

import dev.casty.annotation.*;
import java.util.UUID;

/** Has a key with every kind of part, and the second version of its state.  */
@Actor
@Durable
@Queryable
@Keyed("order")
@StateVersion(2)
public final class Order {
    public record Branch(String city, int number) {}

    public enum Channel {
        @StableName("web")
        ONLINE,
        PHONE
    }

    public record Place(long euros) {}

    public record Read() {}

    record Address(String street) {}

    record V1(String customer, long total) {}

    record V2(String customer, Address address, long total) {}

    String customer = "";
    Address address = new Address("");
    long total;
    boolean placed;

    Order(Branch branch, Channel channel, UUID id, long year) {}

    /** The total keeps its type, so a migration that ran twice would give a wrong result. */
    @Migrate(from = 1)
    static V2 useCents(V1 old) {
        return new V2(old.customer().split("@")[0], new Address(old.customer().split("@")[1]), old.total() * 100);
    }

    @On
    void place(Place order) {
        total = order.euros() * 100;
    }

    @On
    String read(Read query) {
        return total + " cents from " + customer + " in " + address.street();
    }
}
