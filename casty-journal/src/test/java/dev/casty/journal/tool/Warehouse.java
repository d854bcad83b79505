package dev.casty.journal.tool;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Retry;
import java.util.ArrayList;
import java.util.List;

/** Accepts the deliveries of parcels. While it is closed, they stay pending. */
@Actor
@Durable
final class Warehouse {
    record Take(String what) {}

    record All() {}

    /** Not part of its state. */
    static volatile boolean isClosed;

    List<String> taken = new ArrayList<>();

    @On
    @Retry(timeLimit = "24h", maxBackoff = "1s")
    void take(Take order) {
        if (isClosed) {
            throw new IllegalStateException("the warehouse is closed");
        }
        taken.add(order.what());
    }

    @On
    List<String> all(All question) {
        return List.copyOf(taken);
    }
}
