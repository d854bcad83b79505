package dev.casty.spi;

import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import java.util.concurrent.Flow;

/**
 * An actor system that can read the events of actors. Only Casty's own modules implement this interface.
 *
 * @since 0.1.0
 */
public interface EventSource {
    /** Returns a publisher of an actor's events after a position. Thread-safe, and doesn't block. */
    Flow.Publisher<Emitted<Object>> eventsOf(GeneratedRef emitter, EventPosition after);

    /** Returns the system's queries on views and on the event log. */
    default QuerySource queries() {
        throw new UnsupportedOperationException(this + " does not support queries");
    }
}
