package dev.casty.tests.routing;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;

/** Accepts a notebook's messages, but is not keyed. */
@Actor
@Durable
final class Scrapbook {
    List<Integer> numbers = new ArrayList<>();

    @On
    void write(Notebook.Write order) {
        numbers.add(order.number());
    }

    @On
    List<Integer> read(Notebook.Read query) {
        return List.copyOf(numbers);
    }
}
