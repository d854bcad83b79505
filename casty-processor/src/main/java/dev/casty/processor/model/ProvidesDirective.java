package dev.casty.processor.model;

import dev.casty.processor.model.declaration.Origin;
import java.util.Set;

/**
 * The {@code provides ActorTypes} directive of a named module.
 *
 * @param module the module's name
 * @param indexes the implementation classes that the directive lists
 * @param origin the module declaration
 */
public record ProvidesDirective(String module, Set<String> indexes, Origin origin) {
    public ProvidesDirective {
        indexes = Set.copyOf(indexes);
    }
}
