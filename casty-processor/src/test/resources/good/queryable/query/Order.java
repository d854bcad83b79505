package query;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Queryable;
import dev.casty.annotation.StableName;
import java.util.ArrayList;
import java.util.List;

/** One field is queryable. */
@Actor
@Durable
final class Order {
    record Ship() {}

    @Queryable
    @StableName("sent")
    boolean shipped;

    List<String> history = new ArrayList<>();

    @On
    void ship(Ship msg) {
        shipped = true;
    }
}
