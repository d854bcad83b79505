package dev.casty;

import dev.casty.spi.ActorConstructor;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the dependencies of {@code @Provided} constructor parameters, for example in a dependency injection
 * container. Register it with {@link ActorSystem.Builder#provide(Provider)}. Implementations must be thread-safe.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface Provider {
    /**
     * Returns the dependency for an injection point, or null if this provider has none. It is called on the actor's own
     * thread for every new instance, including after a restart, so it may block without delaying other actors. If it
     * throws, the actor fails.
     */
    @Nullable
    Object provide(Requirement<?> requirement);

    /**
     * Returns whether this provider can supply the dependency. It is called when the system starts and when an actor is
     * spawned, so it must not block or create the dependency. The default returns true, in which case a missing
     * dependency is detected only when the actor is instantiated.
     */
    default boolean has(Requirement<?> requirement) {
        return true;
    }

    /**
     * Explains why this provider can't supply the dependency and how to fix that, as in {@code "no module binds it"}.
     * The text replaces the default advice to call {@code provide(...)}. The default returns an empty optional.
     */
    default Optional<String> explainMissing(Requirement<?> requirement) {
        return Optional.empty();
    }

    /**
     * Returns the provider for the parameters of one constructor. Override it if the lookup depends on annotations of
     * the parameter. The result is cached, and the method must not block. The default returns this provider.
     */
    default Provider forConstructor(ActorConstructor constructor) {
        return this;
    }
}
