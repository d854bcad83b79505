package dev.casty.runtime.storage.readmodel;

import dev.casty.Health;
import dev.casty.StateException;
import dev.casty.journal.Entry;
import dev.casty.spi.KeyType;
import dev.casty.spi.ViewSelection;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of all views. Thread-safe; queries block. */
public interface ViewStore {
    /**
     * A row in a query's result, which is also the cursor after it.
     *
     * @param key the actor's key in the journal
     * @param sortValue the stored value of the sort column, or null
     * @param values the stored values; null if the actor turned out not to be listed by this release
     */
    record Match(
            String key,
            @Nullable Object sortValue,
            @Nullable List<@Nullable Object> values) {}

    /**
     * A query on the view of a keyed class.
     *
     * @param maxWait how long the query may wait for a backfill
     */
    record Request(KeyType<?> key, ViewSelection selection, RowSource rows, Duration maxWait) {}

    /** Computes rows from stored states. */
    interface RowSource {
        /**
         * Returns the stored values of an actor's row, or null if it isn't listed, is deleted or has another class.
         *
         * @param entries the entries as the journal stores them under {@code journalKey}
         * @throws RowFailure if the state can't be restored, the view method fails, or a value can't be stored
         * @throws StateException if the fault is this release's: it can't create the actor, or is older than the state
         */
        @Nullable
        List<@Nullable Object> rowOf(KeyType<?> key, String journalKey, List<Entry> entries);
    }

    /** Returns the first rows that follow a cursor. Fewer than {@code limit} mean that there are no more. */
    List<Match> select(Request request, @Nullable Match after, int limit);

    long count(Request request);

    /** Begins to keep the stored rows complete, once the system is able to create actors. */
    default void startBackfill(RowSource rows) {}

    /** Returns warnings about views that are not complete. Does not block. */
    default List<Health.Reason> health() {
        return List.of();
    }
}
