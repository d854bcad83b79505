package dev.casty.tests.releases;

import java.util.ArrayList;
import java.util.List;

/** The external system of a compiled program, which records what the handlers see. */
public final class World {
    private final boolean isDown;
    private final List<String> log = new ArrayList<>();

    World(boolean isDown) {
        this.isDown = isDown;
    }

    public boolean isDown() {
        return isDown;
    }

    /** Records a line, or throws during an outage so that the handler's message stays pending. */
    public synchronized void log(String line) {
        if (isDown) {
            throw new IllegalStateException("temporarily down");
        }
        log.add(line);
    }

    /** Returns and clears the recorded lines. */
    synchronized List<String> drain() {
        var lines = List.copyOf(log);
        log.clear();
        return lines;
    }
}
