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

    /** Can't be serialized between nodes, like the exceptions of most libraries. */
    private static final class DriverException extends RuntimeException {
        private static final long serialVersionUID = 1;

        DriverException(Throwable cause) {
            super("bad grammar", cause);
        }
    }

    /** Fails for a negative amount while the world is broken. */
    void check(int cents) {
        if (isBroken && cents < 0) {
            throw new DriverException(new IOException("the table is missing"));
        }
    }
}
