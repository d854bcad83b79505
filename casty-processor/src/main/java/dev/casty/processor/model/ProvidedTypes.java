package dev.casty.processor.model;

import java.util.Set;

/**
 * The {@code provides ActorTypes} directive of a named module.
 *
 * @param module the module's name
 * @param indexes the implementation classes that the directive lists
 * @param origin the module declaration
 */
public record ProvidedTypes(String module, Set<String> indexes, Origin origin) {
    public ProvidedTypes {
        indexes = Set.copyOf(indexes);
    }
}
