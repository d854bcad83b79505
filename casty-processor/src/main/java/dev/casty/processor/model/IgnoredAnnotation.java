package dev.casty.processor.model;

import dev.casty.processor.model.declaration.Origin;

/**
 * An annotation on an actor that only a dependency injection container honors. Casty creates actors itself and calls
 * them directly, so the annotation has no effect.
 *
 * @param name the simple name of the annotation in the source
 * @param meaning the simple name of the container's annotation; differs from {@code name} for a meta-annotation
 * @param target the annotated class or member, as shown in messages
 */
public record IgnoredAnnotation(String name, String meaning, Purpose purpose, String target, Origin origin) {
    /** The annotation's intended effect, which determines the suggested alternative. */
    public enum Purpose {
        TRANSACTION,
        ASYNC,
        SCHEDULE,
        LISTENER,
        AUTHORIZATION,
        /** Any other behavior that a proxy adds, such as caching. */
        INTERCEPTOR,
        VALIDATION,
        START,
        STOP,
        COMPONENT,
        INJECTION,
        PROPERTY;

        /** Returns whether the annotation asks the container for a value. */
        public boolean injects() {
            return this == INJECTION || this == PROPERTY;
        }
    }
}
