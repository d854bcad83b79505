package casty.samples.lifecycle;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Stands in for a database that stores the carts while the shop is closed. */
final class Shelf {
    private final Map<String, List<String>> carts = new ConcurrentHashMap<>();

    List<String> load(String customer) {
        return carts.getOrDefault(customer, List.of());
    }

    void save(String customer, List<String> items) {
        carts.put(customer, List.copyOf(items));
    }
}
