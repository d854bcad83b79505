package dev.casty.runtime.host;

import dev.casty.Provisions;
import dev.casty.journal.Journal;
import dev.casty.telemetry.SystemListener;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the builder of a system collected.
 *
 * @param name the system's name
 * @param askTimeout how long an ask waits that doesn't say
 * @param journal where the state of durable actors is kept; null if there are none
 * @param listeners who is told what happens, from the beginning
 * @param provisions what the process gives to constructors
 * @param holdsBackgroundWork whether reminders and redelivery wait until the application starts them
 */
public record SystemConfig(
        String name,
        Duration askTimeout,
        @Nullable Journal journal,
        List<SystemListener> listeners,
        Provisions provisions,
        boolean holdsBackgroundWork) {
    /** With background work from the start. */
    public SystemConfig(
            String name,
            Duration askTimeout,
            @Nullable Journal journal,
            List<SystemListener> listeners,
            Provisions provisions) {
        this(name, askTimeout, journal, listeners, provisions, false);
    }

    /** Without listeners, and without anything to give. */
    public SystemConfig(String name, Duration askTimeout, @Nullable Journal journal) {
        this(name, askTimeout, journal, List.of(), Provisions.none());
    }
}
