package dev.casty.runtime.storage.readmodel;

import dev.casty.journal.OpenJournal;
import dev.casty.runtime.storage.request.RequestStore;
import org.jspecify.annotations.Nullable;

/** An open journal that may store {@link Attachments}. A decorator returns the stores of its delegate. */
public interface ReadModels {
    /** Returns the tables of the views, or null if queries have to scan the states. */
    default @Nullable ViewStore viewStore() {
        return null;
    }

    /** Returns the event log, or null if there is none. */
    @Nullable
    LogStore logStore();

    /** Returns the table of requests, or null if their ids always stay in the states. */
    default @Nullable RequestStore requestStore() {
        return null;
    }

    /** Returns what an erasure has to reach. */
    default StoredCopies storedCopies() {
        return this::logStore;
    }

    static @Nullable StoredCopies copiesOf(@Nullable OpenJournal journal) {
        return journal instanceof ReadModels models ? models.storedCopies() : null;
    }

    static @Nullable RequestStore requestsOf(@Nullable OpenJournal journal) {
        return journal instanceof ReadModels models ? models.requestStore() : null;
    }

    static @Nullable ViewStore viewsOf(@Nullable OpenJournal journal) {
        return journal instanceof ReadModels models ? models.viewStore() : null;
    }

    static @Nullable LogStore logOf(@Nullable OpenJournal journal) {
        return journal instanceof ReadModels models ? models.logStore() : null;
    }
}
