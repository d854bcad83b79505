package dev.casty.tests.calls;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.HashSet;
import java.util.Set;

/** Sells a limited number of places, such as rooms or seats. */
@Actor
@Durable
final class Agency {
    record Book(String trip) {}

    record Cancel(String trip) {}

    record Bookings() {}

    private final int capacity;

    Set<String> trips = new HashSet<>();
    int issued;

    Agency(int capacity) {
        this.capacity = capacity;
    }

    // region receiver
    @On
    int book(Book order, AgencyContext ctx) {
        if (trips.size() >= capacity) {
            ctx.refuse(new IllegalStateException("sold out"));
            return 0;
        }
        trips.add(order.trip());
        return ++issued;
    }

    @On
    void cancel(Cancel order) {
        trips.remove(order.trip()); // there may be nothing to cancel
    }
    // endregion receiver

    @On
    Set<String> bookings(Bookings query) {
        return Set.copyOf(trips);
    }
}
