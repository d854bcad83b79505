package dev.casty.spi;

import dev.casty.ActorSystem;
import dev.casty.query.Page;
import dev.casty.stream.History;
import java.util.Map;

/**
 * The queries of an actor system on views and on the event log. Only Casty's own modules implement this interface.
 *
 * @since 0.1.0
 */
public interface QuerySource {
    /**
     * Returns the queries of a system.
     *
     * @throws UnsupportedOperationException if it is a test double
     */
    static QuerySource of(ActorSystem system) {
        if (system instanceof EventSource source) {
            return source.queries();
        }
        throw new UnsupportedOperationException(
                "the system '" + system.name() + "' has no stored states to query: in a test, use a Simulation");
    }

    /** Returns a page of actor names with their rows. Blocks. */
    <T> Page<Map.Entry<String, T>> viewPage(
            KeyType<?> key, ViewType<?, T> view, ViewSelection selection, int size, String token);

    /** Counts rows. Blocks. */
    long viewCount(KeyType<?> key, ViewSelection selection);

    /** Returns the logged events of the actor with this class and path. */
    History<Object> history(ActorType<?, ?> type, String path);
}
