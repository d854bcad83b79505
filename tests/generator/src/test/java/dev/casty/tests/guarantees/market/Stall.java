package dev.casty.tests.guarantees.market;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.RequestRetention;
import dev.casty.tests.guarantees.execution.World;
import dev.casty.tests.guarantees.program.Program;
import java.util.ArrayList;
import java.util.List;

/** Records each sale, which may keep it busy for a while. */
@Actor
@Durable
@Keyed(value = Program.SHOP + "stall", idle = "2s")
@RequestRetention(time = Program.RETENTION_MINUTES + "m")
final class Stall {
    record Sell(int sale, int busyMillis) {}

    record GetSales() {}

    private final World world;

    List<Integer> sales = new ArrayList<>();

    Stall(int key, @Provided World world) {
        this.world = world;
    }

    /** Replies with the position of the sale. */
    @On
    int sell(Sell order, StallContext ctx) {
        if (order.busyMillis() > 0) {
            world.attach(ctx.system());
            world.block(ctx.system(), order.busyMillis());
        }
        sales.add(order.sale());
        return sales.size() - 1;
    }

    @On
    List<Integer> sales(GetSales query) {
        return List.copyOf(sales);
    }
}
