package dev.casty.cluster.routing;

import dev.casty.AskException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Prevents a durable actor from starting with empty state while a state with the same name exists in another scope.
 * That happens when the user changes the scope, which would otherwise hide the old state. Called on the loop.
 */
@FunctionalInterface
public interface ScopeCheck {
    /**
     * Searches all nodes for such a state.
     *
     * @param path the path of the actor that is about to start
     * @param done receives null if there is none, or otherwise the error to fail with; a
     *     {@code QuorumUnavailableException} means that the check should be repeated
     */
    void check(String path, EncodedSpec wanted, Consumer<@Nullable Supplier<AskException>> done);
}
