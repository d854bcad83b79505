package dev.casty.tests.budget;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;

/** Has state, although all of its fields are final. */
@Actor
@Keyed("budget.collector")
final class Collector {
    record Add(String item) {}

    private final List<String> items = new ArrayList<>();

    Collector(int number) {}

    @On
    int add(Add order) {
        items.add(order.item());
        return items.size();
    }
}
