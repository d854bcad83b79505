package dev.casty.runtime.storage.readmodel;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The copies of an actor's data outside its state, whichever release has written them. Erasures and emitters use this
 * instead of the stores of the running program, which may lack a view or a log. The methods block, unless stated otherwise.
 */
public interface StoredCopies {
    /** Returns the event log, or null if no release has had one. */
    @Nullable
    LogStore log();

    /** Returns whether another release logs the events of a class that has no log in this one. Doesn't block. */
    default boolean isLogged(String emitterType) {
        var log = log();
        return log != null && log.hasLogged(emitterType);
    }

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

    /** Returns the distinct signatures of the outbox's rows for an actor. Only if there {@linkplain #hasOutbox is one}. */
    default List<String> outboxSignatures(String receiverName) {
        return List.of();
    }
}
