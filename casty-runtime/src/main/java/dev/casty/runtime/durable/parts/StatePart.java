package dev.casty.runtime.durable.parts;

import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.format.StateEncoder;
import org.jspecify.annotations.Nullable;

/**
 * A part of a durable actor's state that is not one of its fields, such as its reminders or its outbox. Handlers modify
 * it through their context.
 *
 * <p>Each part is stored as an array under its own key. A change contains the new elements and a snapshot all live
 * ones, so two changes are merged by concatenating their elements. Confined to the actor's thread.
 */
interface StatePart {
    /** Loads one element of a stored array. */
    void load(Unpacker in);

    /** Encodes the changes since the last {@link #accept} as an array, or returns null if there are none. */
    byte @Nullable [] change(StateEncoder encoder);

    /** Whether the changes may wait for the next entry instead of triggering one. */
    default boolean canWait() {
        return false;
    }

    /** Makes the changes the new baseline. */
    void accept();

    /** Rolls back the changes of a failed handler. */
    void rollBack();

    /** Encodes all live elements as an array, or returns null if there are none. */
    byte @Nullable [] snapshot(StateEncoder encoder);

    /** Returns when the actor must next run for this part, in epoch milliseconds, or {@code WakeTime.NEVER}. */
    default long wakeMillis() {
        return WakeTime.NEVER;
    }
}
