package dev.casty.tests.defaults;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Books amounts, and forwards them to another till. A negative amount fails. */
@Actor
@Durable
@Keyed("till")
final class Till {
    record Book(int cents) {}

    /** Books the amount, and then refuses it. */
    record Refuse(int cents) {}

    record Forward(String to, List<Integer> amounts) {}

    record ForwardRefused(String to, boolean isCompensation) {}

    record Booked() {}

    List<Integer> booked = new ArrayList<>();
    private final AtomicInteger failures;

    Till(String name, @Provided AtomicInteger failures) {
        this.failures = failures;
    }

    @On
    void book(Book order) {
        if (order.cents() < 0) {
            throw new IllegalArgumentException("failure " + failures.incrementAndGet());
        }
        booked.add(order.cents());
    }

    @On
    void refuse(Refuse order, TillContext ctx) {
        booked.add(order.cents());
        ctx.refuse(new IllegalStateException("unwanted"));
    }

    @On
    void forward(Forward order, TillContext ctx) {
        order.amounts()
                .forEach(each -> ctx.deliverTo(TillRef.of(ctx, order.to())).send(new Book(each)));
    }

    @On
    void forwardRefused(ForwardRefused order, TillContext ctx) {
        var receiver = TillRef.of(ctx, order.to());
        (order.isCompensation() ? ctx.compensate(receiver) : ctx.deliverTo(receiver)).send(new Refuse(1));
    }

    @On
    List<Integer> booked(Booked query) {
        return List.copyOf(booked);
    }
}
