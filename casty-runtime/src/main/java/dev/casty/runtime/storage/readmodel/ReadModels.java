package dev.casty.runtime.storage.readmodel;

import dev.casty.Health;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.storage.request.RequestStore;
import dev.casty.runtime.storage.tenure.Tenure;
import java.util.List;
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

    /** Returns null unless several processes take turns at the journal. */
    default @Nullable Tenure tenure() {
        return null;
    }

    /** Returns null if only a write can move a wake time. */
    default @Nullable WakeHolds wakeHolds() {
        return null;
    }

    /** Returns the conditions that slow the journal down without stopping it. Doesn't block. */
    default List<Health.Reason> warnings() {
        return List.of();
    }

    /** Returns what an erasure has to reach. */
    default StoredCopies storedCopies() {
        return this::logStore;
    }

    static @Nullable StoredCopies copiesOf(@Nullable OpenJournal journal) {
        return journal instanceof ReadModels models ? models.storedCopies() : null;
    }

    /** Returns the stores of a journal, all of which are null unless it implements this interface. */
    static ReadModels of(@Nullable OpenJournal journal) {
        return journal instanceof ReadModels models ? models : () -> null;
    }
}
