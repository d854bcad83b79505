package dev.casty.processor.model;

import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.Origin;

/** An annotation or behavior class that is in a place where it has no effect. */
public sealed interface MisplacedAnnotation {
    Origin origin();

    /**
     * A handler, hook or state method that is never called.
     *
     * @param annotation the simple name of its annotation
     */
    record UncalledMethod(String annotation, String method, Declaration holder, Place place, Origin origin)
            implements MisplacedAnnotation {}

    /** The kind of class that declares an {@link UncalledMethod}. */
    enum Place {
        /** A final class that is neither an actor nor a behavior, so no actor can inherit the method. */
        PLAIN_CLASS,
        /** Such a class that is nested in an actor. */
        CLASS_IN_ACTOR,
        /** A behavior, which has no hooks because they belong to the actor. */
        BEHAVIOR,
        /** An actor that is not durable, and therefore neither saves nor loads its state. */
        TRANSIENT_ACTOR
    }

    /**
     * A {@code @Queryable} annotation outside a durable actor.
     *
     * @param name the annotated class or field
     * @param holder that class, or the class that declares the field
     * @param isActor whether the holder is a non-durable actor
     */
    record MisplacedQueryable(String name, Declaration holder, boolean isActor, Origin origin)
            implements MisplacedAnnotation {}

    /** An annotation that requires {@code @Actor} on the same class. */
    record AnnotationWithoutActor(String annotation, Declaration holder, Origin origin)
            implements MisplacedAnnotation {}

    /** A {@code @Retry} annotation on a method that neither has {@code @On} nor overrides a handler. */
    record MisplacedRetry(String method, Declaration holder, Origin origin) implements MisplacedAnnotation {}

    /** A {@code @Schedule} annotation on such a method. */
    record MisplacedSchedule(String method, Declaration holder, Origin origin) implements MisplacedAnnotation {}

    /** A behavior that is not nested in an actor. */
    record BehaviorOutsideActor(Declaration holder, Origin origin) implements MisplacedAnnotation {}

    /** A class in {@code @EncodedBy} that doesn't implement {@code Codec}. */
    record NotACodec(String type, Origin origin) implements MisplacedAnnotation {}

    /**
     * A {@code @Provided} parameter outside an actor's constructor.
     *
     * @param method the name of the method; empty for a constructor
     */
    record MisplacedProvided(
            String parameter, String method, Declaration holder, boolean isActor, boolean isBehavior, Origin origin)
            implements MisplacedAnnotation {}

    /** A {@code @Migrate} or {@code @Revert} method that is not declared in a durable actor. */
    record MisplacedMigration(String method, Declaration holder, Origin origin) implements MisplacedAnnotation {}

    /** A {@code @StateVersion} annotation on a class that is not a durable actor. */
    record MisplacedVersion(Declaration holder, Origin origin) implements MisplacedAnnotation {}

    /**
     * An annotation of a stored form on a method or parameter that doesn't belong to an operation.
     *
     * @param name the name of the method or parameter
     */
    record Unstored(String annotation, String name, Origin origin) implements MisplacedAnnotation {}

    /** An annotation of sagas, or a {@code @Limit}, on a method that no reader looks at. */
    record Stray(String annotation, Origin origin) implements MisplacedAnnotation {}
}
