package dev.casty.runtime.durable.effects.context;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * Remembers recently passivated actors that have a repeating reminder, and reactivates them if the wall clock is set
 * back. Their stored wake time is then too late, and only the actors themselves can correct it. Thread-safe.
 */
final class ClockCorrectionWatch {
    private static final int MAX_ACTORS = 10_000;

    private final SequencedMap<String, Watched> actors = new LinkedHashMap<>();

    private record Watched(long earliestClockMillis, Runnable reactivation) {}

    /** Registers an actor for reactivation if the clock is set back to before the given time. */
    synchronized void add(String path, long earliestClockMillis, Runnable reactivation) {
        actors.putLast(path, new Watched(earliestClockMillis, reactivation));
        if (actors.size() > MAX_ACTORS) {
            actors.pollFirstEntry();
        }
    }

    void clockWasSetBack(long nowMillis) {
        List<Watched> ahead;
        synchronized (this) {
            ahead = actors.values().stream()
                    .filter(each -> each.earliestClockMillis() > nowMillis)
                    .toList();
            actors.values().removeIf(each -> each.earliestClockMillis() > nowMillis);
        }
        ahead.forEach(each -> each.reactivation().run());
    }
}
