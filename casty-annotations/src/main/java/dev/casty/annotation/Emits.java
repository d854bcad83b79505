package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the events of a {@link Durable} actor. Its context gets the methods {@code emit(event)} and {@code
 * position()}, and its ref gets {@code events(after)}, which returns a {@code Flow.Publisher}.
 *
 * <p>An event is part of its handler's change: it is rolled back if the handler fails, and nothing sees it before it is
 * committed. Events are ordered within one actor. The fields remain the actor's state, and events are never replayed
 * into it.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Emits {
    /** The type of the events, usually a sealed interface of records. An encoded event may take up to 64 KiB. */
    Class<?> value();

    /**
     * How many of its newest events the actor keeps for readers, from 1 to 100,000. It keeps fewer if they exceed 1
     * MiB. A reader that falls further behind gets an error, and a larger number makes the state slower to load.
     * Followers don't depend on this limit. With an {@link EventLog}, the default is 100.
     */
    int keep() default 1_000;

    /**
     * The followers: {@link Keyed} actor classes to which the events are delivered, in order, and retried until they
     * are handled. A durable follower processes each event exactly once, and a non-durable one at least once. A refused
     * event is retried too. If a follower deletes its state while an event is stashed, that event is kept as a dead
     * letter.
     *
     * <p>For each event class, a follower must have a handler for that class or for {@code Emitted<E>}, or list the
     * class in {@link Ignores}. Each part of the follower's key is the event's component with the same name and type,
     * or else that part of the emitter's key, or else the component with that {@link StableName} and type.
     */
    Class<?>[] to() default {};
}
