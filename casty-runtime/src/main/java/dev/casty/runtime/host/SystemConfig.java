package dev.casty.runtime.host;

import dev.casty.Provisions;
import dev.casty.journal.Journal;
import dev.casty.telemetry.SystemListener;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of an actor system, as collected by its builder or by a cluster node.
 *
 * @param askTimeout the timeout for asks that don't specify one
 * @param journal stores the state of durable actors; null if there are none
 * @param listeners the listeners to register before any actor starts
 * @param provisions the dependencies to inject into constructors
 * @param holdsBackgroundWork whether reminders and redelivery wait until the application starts them
 * @param shutdownTimeout how long actors have to drain their mailboxes and stop before handlers are interrupted
 */
public record SystemConfig(
        String name,
        Duration askTimeout,
        @Nullable Journal journal,
        List<SystemListener> listeners,
        Provisions provisions,
        boolean holdsBackgroundWork) {
    /** Creates settings that start background work immediately. */
    public SystemConfig(
            String name,
            Duration askTimeout,
            @Nullable Journal journal,
            List<SystemListener> listeners,
            Provisions provisions) {
        this(name, askTimeout, journal, listeners, provisions, false);
    }

    /** Creates settings without listeners or dependencies. */
    public SystemConfig(String name, Duration askTimeout, @Nullable Journal journal) {
        this(name, askTimeout, journal, List.of(), Provisions.none());
    }
}
