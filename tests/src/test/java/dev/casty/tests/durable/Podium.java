package dev.casty.tests.durable;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** A durable actor with a custom comparator, which can't be serialized. */
@Actor
@Durable
class Podium {
    record Climb(String name) {}

    @SuppressWarnings("CASTY-0609")
    List<SortedSet<String>> names = List.of(new TreeSet<>(Comparator.comparing(String::length)));

    @On
    void climb(Climb message) {
        names.getFirst().add(message.name);
    }
}
