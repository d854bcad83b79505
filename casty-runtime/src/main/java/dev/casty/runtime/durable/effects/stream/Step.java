package dev.casty.runtime.durable.effects.stream;

import dev.casty.runtime.durable.parts.LogPosition;
import dev.casty.runtime.durable.parts.StoredMessage;

/** What comes next for a reader. */
sealed interface Step {
    /** The next event. */
    record Next(LogPosition position, StoredMessage event) implements Step {}

    /** The stream ends with an error. */
    record Failed(Throwable cause) implements Step {}

    /** The actor was deleted, and the reader has all of its events. */
    record Complete() implements Step {}

    /** The node doesn't have the reader's next event. */
    enum Missing implements Step {
        /** The reader is at the end of the node's copy. */
        NEWER_EVENTS,
        /** The reader's position is before the start of the copy. */
        OLDER_EVENTS,
        /** Only the actor can tell what the position means. */
        CURRENT_EXTENT
    }
}
