package shop;

import dev.casty.ActorSystem;
import dev.casty.annotation.*;
import java.util.List;

/**
 * Has a migration that can be rolled back to the class in {@code reread}, and a new view whose backfill is stored
 * unfinished.
 */
@Actor
@Durable
@Queryable
@Keyed("order")
@StateVersion(2)
public final class Order {
    public record Add(long euros) {}

    public record Read() {}

    public record Row(@Indexed long total) {}

    record V1(long total) {}

    record V2(long total) {}

    long total;

    Order(int number) {}

    /** The total keeps its type, so a conversion that is skipped or repeated gives a wrong result. */
    @Migrate(from = 1)
    static V2 toCents(V1 old) {
        return new V2(old.total() * 100);
    }

    @Revert(to = 1)
    static V1 toEuros(V2 state) {
        return new V1(state.total() / 100);
    }

    @View
    Row row() {
        return new Row(total);
    }

    static List<Long> totals(ActorSystem system) {
        return OrderRef.view(system).orderByTotal().stream()
                .map(each -> each.row().total())
                .toList();
    }

    @On
    void add(Add order) {
        total += order.euros() * 100;
    }

    @On
    String read(Read query) {
        return total + " cents";
    }
}
