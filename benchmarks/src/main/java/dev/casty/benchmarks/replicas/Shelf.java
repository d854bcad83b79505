package dev.casty.benchmarks.replicas;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.HashMap;
import java.util.Map;

/** A durable actor with a map that can be large. */
@Actor
@Durable
final class Shelf {
    record Fill(int from, int to) {}

    record Put(int key, long value) {}

    Map<Integer, Long> items = new HashMap<>();

    @On
    int fill(Fill message) {
        for (int key = message.from(); key < message.to(); key++) {
            items.put(key, 0L);
        }
        return items.size();
    }

    @On
    int put(Put message) {
        items.put(message.key(), message.value());
        return items.size();
    }
}
