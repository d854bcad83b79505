package dev.casty.tests.repair;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;
import java.util.ArrayList;
import java.util.List;

/** A durable receiver. */
@Actor
@Durable
@Keyed(value = "till", idle = "2s")
final class Till {
    /** Is dead-lettered after two attempts. */
    record Book(int cents) {}

    /** Is retried every hour. */
    record Insist(int cents) {}

    record Booked() {}

    private final World world;
    List<Integer> booked = new ArrayList<>();

    Till(@Provided World world) {
        this.world = world;
    }

    @On
    @Retry(maxAttempts = 2, initialBackoff = "1ms")
    void book(Book order) {
        world.check(order.cents());
        booked.add(order.cents());
    }

    @On
    @Retry(maxAttempts = Retry.UNLIMITED, initialBackoff = "1h")
    void insist(Insist order) {
        world.check(order.cents());
        booked.add(order.cents());
    }

    @On
    List<Integer> booked(Booked query) {
        return List.copyOf(booked);
    }
}
