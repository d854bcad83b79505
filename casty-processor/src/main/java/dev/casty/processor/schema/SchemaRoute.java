package dev.casty.processor.schema;

import dev.casty.processor.model.EventModel.Follower;
import dev.casty.processor.model.EventModel.KeySource;
import dev.casty.processor.model.EventModel.Route;
import java.util.stream.Collectors;

/**
 * The destination of an event in a schema file, such as {@code shop.Ledger(event.owner,key[0])}.
 *
 * @param follower the follower's stable name
 * @param key the source of each parameter of its key: a component of the event by its stable name, or a parameter of
 *     the emitter's key by its index
 */
public record SchemaRoute(String follower, String key) {
    static SchemaRoute of(Follower follower, Route route) {
        return new SchemaRoute(
                Fact.escaped(follower.stableName()),
                route.key().stream().map(SchemaRoute::text).collect(Collectors.joining(",", "(", ")")));
    }

    /** Returns the route in a line with the verb {@link Verb#ROUTES}. */
    public static SchemaRoute of(Fact line) {
        int open = line.type().indexOf('(');
        return new SchemaRoute(line.type().substring(0, open), line.type().substring(open));
    }

    static boolean isWellFormed(String text) {
        return text.matches("[^(]+\\(.*\\)");
    }

    private static String text(KeySource source) {
        return switch (source) {
            case KeySource.Component component -> "event." + Fact.escaped(component.stableName());
            case KeySource.EmitterKey(int index) -> "key[" + index + "]";
            case KeySource.Missing missing ->
                throw new IllegalStateException("validation should have rejected " + missing);
        };
    }

    @Override
    public String toString() {
        return follower + key;
    }
}
