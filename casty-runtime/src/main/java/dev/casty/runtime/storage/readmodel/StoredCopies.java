package dev.casty.runtime.storage.readmodel;

import org.jspecify.annotations.Nullable;

/**
 * The copies of an actor's data outside its state, whichever release has written them. An erasure uses this instead of
 * the stores of the running program, which may no longer have a view or a log. All methods block.
 */
public interface StoredCopies {
    /** Returns the event log, or null if no release has had one. */
    @Nullable
    LogStore log();

    /**
     * Deletes an actor's rows from the tables of views.
     *
     * @param ownView the name of a view whose row is left to the actor's next entry, or an empty string
     */
    default void deleteRows(String storedPath, String ownView) {}

    /** Whether any release has used the transactional outbox, whose relay keeps the dead letters of its messages. */
    default boolean hasOutbox() {
        return false;
    }
}
