package dev.casty.spi;

import dev.casty.Provisions;
import dev.casty.Requirement;
import java.util.List;

/**
 * Creates instances of an actor class from a constructor and its arguments. It is called on the actor's own thread.
 *
 * @param <A> the actor's class
 * @since 0.1.0
 */
@FunctionalInterface
public interface ActorFactory<A> {
    /** Creates an instance. If the constructor throws, the actor fails. */
    A create() throws Throwable;

    /** Creates an instance, resolving its {@code @Provided} parameters from the given bindings. */
    default A create(Provisions given) throws Throwable {
        return create();
    }

    /** Returns the constructor's {@code @Provided} parameters. */
    default List<Requirement<?>> requirements() {
        return List.of();
    }

    /** Narrows a system's bindings to those from which this factory resolves its {@link #requirements}. */
    default Provisions bindings(Provisions given) {
        return given;
    }
}
