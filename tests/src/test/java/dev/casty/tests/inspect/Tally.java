package dev.casty.tests.inspect;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Has each kind of collection, with nulls as elements, keys and values. */
@Actor
@Durable
final class Tally {
    record Count(@Nullable String category) {}

    Map<@Nullable String, @Nullable String> labels = new HashMap<>();
    Set<@Nullable String> seen = new HashSet<>();
    List<@Nullable String> log = new ArrayList<>();

    @On
    void count(Count order) {
        labels.put(order.category(), order.category());
        seen.add(order.category());
        log.add(order.category());
    }
}
