package dev.casty.stream;

import java.util.Objects;

/**
 * An event with its origin.
 *
 * @param emitter the path of the actor that emitted the event
 * @param position the event's position; a reader that resumes from it gets the next event
 * @param event the event
 * @param <E> the type in the emitter's {@link dev.casty.annotation.Emits} annotation
 * @since 0.1.0
 */
public record Emitted<E>(String emitter, EventPosition position, E event) {
    /** Checks that no component is null. */
    public Emitted {
        Objects.requireNonNull(emitter, "emitter");
        Objects.requireNonNull(position, "position");
        Objects.requireNonNull(event, "event");
    }
}
