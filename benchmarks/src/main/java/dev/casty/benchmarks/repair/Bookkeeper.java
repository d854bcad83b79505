package dev.casty.benchmarks.repair;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Retry;
import java.util.ArrayList;
import java.util.List;

/** A durable receiver whose deliveries become dead letters until it is opened. */
@Actor
@Durable
@Keyed(value = "bookkeeper", idle = "2s")
final class Bookkeeper {
    record Open() {}

    record Book(int cents) {}

    record Count() {}

    boolean isOpen;
    List<Integer> booked = new ArrayList<>();

    @On
    void open(Open order) {
        isOpen = true;
    }

    @On
    @Retry(maxAttempts = 2, initialBackoff = "1ms")
    void book(Book order) {
        if (!isOpen) {
            throw new IllegalStateException("the books are closed");
        }
        booked.add(order.cents());
    }

    @On
    int count(Count query) {
        return booked.size();
    }
}
