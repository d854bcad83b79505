package dev.casty.spi;

import java.util.List;

/**
 * A generated {@link java.util.ServiceLoader} provider through which the runtime finds the actor types of a package, so
 * that it can spawn an actor from its stable name. Named modules use a {@link ModuleAccess}.
 *
 * @since 0.1.0
 */
public interface ActorTypes {
    /** Returns the actor types that this provider lists directly. */
    List<ActorType<?, ?>> all();
}
