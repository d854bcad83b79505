package dev.casty.tests.repair;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** The external world of the actors, which the tests break and observe. */
final class World {
    volatile boolean isBroken = true;
    final AtomicInteger shopStarts = new AtomicInteger();
    final List<Integer> exported = new CopyOnWriteArrayList<>();

    /** Fails for a negative amount while the world is broken. */
    void check(int cents) {
        if (isBroken && cents < 0) {
            throw new IllegalStateException("bad grammar", new IOException("the table is missing"));
        }
    }
}
