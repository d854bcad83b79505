package dev.casty.tests.streams;

import dev.casty.stream.EventPosition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** An external database with a table whose primary key is the position. */
final class Warehouse {
    private record Row(String customer, Cart.Event event) {}

    private final Map<EventPosition, Row> rows = new LinkedHashMap<>();

    private volatile boolean isDown;

    void setDown(boolean down) {
        isDown = down;
    }

    void checkAvailable() {
        if (isDown) {
            throw new IllegalStateException("the warehouse is down");
        }
    }

    synchronized void insertIfAbsent(EventPosition position, String customer, Cart.Event event) {
        checkAvailable();
        rows.putIfAbsent(position, new Row(customer, event));
    }

    /** Returns a customer's events in the order of their insertion. */
    synchronized List<Cart.Event> eventsOf(String customer) {
        return rows.values().stream()
                .filter(each -> each.customer().equals(customer))
                .map(Row::event)
                .toList();
    }
}
