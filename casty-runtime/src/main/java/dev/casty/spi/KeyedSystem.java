package dev.casty.spi;

import java.util.stream.Stream;

/**
 * The operations of an actor system behind {@link KeyType}. Only Casty's own modules implement this interface.
 * Implementations are thread-safe.
 *
 * @since 0.1.0
 */
public interface KeyedSystem {

    /** Returns the target for a key's name, without activating the actor or blocking. */
    Target keyedTarget(KeyType<?> key, String name);

    /** Returns whether the durable actor with this name has a state. Blocks. */
    boolean hasState(KeyType<?> key, String name);

    /** Returns the names of the keys that have a state. The stream blocks while it loads the next page. */
    Stream<String> namesWithState(KeyType<?> key);
}
