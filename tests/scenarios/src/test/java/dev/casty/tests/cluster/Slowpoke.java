package dev.casty.tests.cluster;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Blocks in an ask to a {@link Latch}, so that its mailbox fills up until the latch is opened. */
@Actor
final class Slowpoke {
    record WaitFor(LatchRef latch) {}

    record Note(String from, int number) {}

    record Notes() {}

    private final Map<String, List<Integer>> notes = new TreeMap<>();

    @On
    void waitFor(WaitFor msg) {
        msg.latch().ask(new Latch.Await(), Duration.ofHours(1));
    }

    @On
    void note(Note msg) {
        notes.computeIfAbsent(msg.from(), _ -> new ArrayList<>()).add(msg.number());
    }

    @On
    Map<String, List<Integer>> notes(Notes msg) {
        return notes;
    }
}
