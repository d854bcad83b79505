package dev.casty.processor.model;

import dev.casty.processor.model.declaration.Origin;

/**
 * A field of a durable actor that a handler modifies, although the field is not persisted.
 *
 * @param actor the simple name of the actor class
 * @param method the method that modifies the field
 */
public record UnpersistedChange(String actor, String field, String method, Reason reason, Origin origin) {
    public enum Reason {
        /** The field is final and matches a constructor parameter, whose object the caller may share on purpose. */
        CALLERS_OBJECT,
        /** The field is final and matches a constructor parameter, but the actor has created its object. */
        PRIVATE_COPY,
        /** The {@code @SaveState} method doesn't use the field. */
        NOT_SAVED,
        /** The {@code @SaveState} method returns the field itself, and a null from that method is not loaded. */
        NULL_NOT_LOADED
    }
}
