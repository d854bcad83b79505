package dev.casty.runtime.actor.subscription;

import dev.casty.stream.Emitted;
import org.jspecify.annotations.Nullable;

/** One reader's position in the events of an actor. */
public interface EventCursor {
    /** The result of reading at the current position. */
    sealed interface Next {}

    /** The next event, which the cursor has moved past. */
    record Event(Emitted<Object> emitted) implements Next {}

    /** No further event will follow. The cause is null if the emitter has deleted its state. */
    record End(@Nullable Throwable cause) implements Next {}

    /** There is no event yet. The reader is woken when it should try again. */
    record None() implements Next {}

    /** Returns what comes next, without blocking. Only one thread at a time may call it. */
    Next next();

    /** Releases the position. Thread-safe. */
    void close();
}
