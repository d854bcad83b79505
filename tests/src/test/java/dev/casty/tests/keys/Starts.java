package dev.casty.tests.keys;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records the start hooks of keyed actors on all nodes. */
final class Starts {
    private final List<String> keys = new CopyOnWriteArrayList<>();

    void add(String key) {
        keys.add(key);
    }

    long of(String key) {
        return keys.stream().filter(key::equals).count();
    }
}
