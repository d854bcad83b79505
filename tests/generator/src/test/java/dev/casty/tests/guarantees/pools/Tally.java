package dev.casty.tests.guarantees.pools;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.tests.guarantees.program.Program;
import java.util.ArrayList;
import java.util.List;

/** The durable actor that the pool's workers try to change. */
@Actor
@Durable
@Keyed(value = Program.SHOP + "tally", idle = "3s")
public final class Tally {
    public record Add(int order) {}

    public record Read() {}

    List<Integer> orders = new ArrayList<>();

    @On
    int add(Add add) {
        orders.add(add.order());
        return orders.size();
    }

    @On
    List<Integer> read(Read query) {
        return List.copyOf(orders);
    }
}
