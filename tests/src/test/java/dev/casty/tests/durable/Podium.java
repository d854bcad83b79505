package dev.casty.tests.durable;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.Comparator;
import java.util.SortedSet;
import java.util.TreeSet;

/** A durable actor with a custom comparator, which can't be serialized. */
@Actor
@Durable
class Podium {
    record Climb(String name) {}

    SortedSet<String> names = new TreeSet<>(Comparator.comparing(String::length));

    @On
    void climb(Climb message) {
        names.add(message.name);
    }
}
