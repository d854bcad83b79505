package dev.casty.tests.durable;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** A durable actor that stores refs to other actors. */
@Actor
@Durable
class Directory {
    record Enter(String name, ShelfRef shelf) {}

    record Find(String name) {}

    record Open(ShelfRef shelf) {}

    record Close(ShelfRef shelf) {}

    record CountOpen() {}

    Map<String, ShelfRef> shelves = new LinkedHashMap<>();
    Set<ShelfRef> open = new LinkedHashSet<>();

    @On
    void enter(Enter order) {
        shelves.put(order.name(), order.shelf());
    }

    @On
    ShelfRef find(Find question) {
        return shelves.get(question.name());
    }

    @On
    void open(Open order) {
        open.add(order.shelf());
    }

    @On
    void close(Close order) {
        open.remove(order.shelf());
    }

    @On
    int countOpen(CountOpen question) {
        return open.size();
    }
}
