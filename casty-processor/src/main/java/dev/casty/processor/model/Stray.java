package dev.casty.processor.model;

/** An annotation or behavior class that is in a place where it has no effect. */
public sealed interface Stray {
    Origin origin();

    /**
     * A handler or hook in a final class that is neither an actor nor a behavior, so no actor can inherit it.
     *
     * @param annotation the simple name of its annotation
     * @param inActor whether the class is nested in an actor
     */
    record LostMethod(String annotation, String method, Declaration holder, boolean inActor, Origin origin)
            implements Stray {}

    /** A hook in a behavior. Hooks belong to the actor. */
    record HookOfBehavior(String annotation, String method, Declaration holder, Origin origin) implements Stray {}

    /** A {@code @SaveState} or {@code @LoadState} method in an actor that is not durable. */
    record UnsavedState(String annotation, String method, Declaration holder, Origin origin) implements Stray {}

    /**
     * A {@code @Queryable} annotation outside a durable actor.
     *
     * @param name the annotated class or field
     * @param holder that class, or the class that declares the field
     * @param isActor whether the holder is a non-durable actor
     */
    record LostQuery(String name, Declaration holder, boolean isActor, Origin origin) implements Stray {}

    /** An annotation that requires {@code @Actor} on the same class. */
    record LostAnnotation(String annotation, Declaration holder, Origin origin) implements Stray {}

    /** A {@code @Retry} annotation on a method that neither has {@code @On} nor overrides a handler. */
    record MisplacedRetry(String method, Declaration holder, Origin origin) implements Stray {}

    /** A behavior that is not nested in an actor. */
    record LostBehavior(Declaration holder, Origin origin) implements Stray {}

    /** A class in {@code @EncodedBy} that doesn't implement {@code Codec}. */
    record NoCodec(String type, Origin origin) implements Stray {}

    /**
     * A {@code @Provided} parameter outside an actor's constructor.
     *
     * @param method the name of the method; empty for a constructor
     */
    record LostProvision(
            String parameter, String method, Declaration holder, boolean isActor, boolean isBehavior, Origin origin)
            implements Stray {}
}
