package dev.casty.tests.leaving;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Takes orders. Those that need a payment wait for a non-durable {@link Bank} child. */
@Actor
@Durable
final class Till {
    record Order(long number) {}

    record Pay(long number, Duration time) {}

    record Paid(long number) {}

    record Taken() {}

    List<Long> taken = new ArrayList<>();
    transient Map<Long, ReplyTo<Long>> customers = new HashMap<>();

    @On
    long order(Order order) {
        taken.add(order.number());
        return order.number();
    }

    @On
    void pay(Pay order, TillContext ctx, ReplyTo<Long> customer) {
        customers.put(order.number(), customer);
        ctx.actor("bank", BankRef.spec()).send(new Bank.Charge(order.number(), order.time(), ctx.self()));
    }

    @On
    void paid(Paid event) {
        taken.add(event.number());
        var customer = customers.remove(event.number());
        if (customer != null) {
            customer.send(event.number());
        }
    }

    @On
    List<Long> taken(Taken question) {
        return List.copyOf(taken);
    }
}
