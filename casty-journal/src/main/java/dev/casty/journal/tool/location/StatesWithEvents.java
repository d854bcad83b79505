package dev.casty.journal.tool.location;

import dev.casty.journal.Entry;
import dev.casty.runtime.durable.inspection.OfflineEvents;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.storage.journal.StoredStates;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The states of a journal in PostgreSQL as the source of a copy, which has no event log. Each state gets the logged
 * events that its actor keeps for readers.
 */
public final class StatesWithEvents extends AmendedStates {
    private final DatabaseStates tables;

    /** {@code tables} is the journal from which {@code states} reads. */
    public StatesWithEvents(StoredStates states, DatabaseStates tables, JournalLocation target) {
        super(states, target);
        this.tables = tables;
    }

    @Override
    @Nullable
    Entry amendment(String key, Supplier<StoredState> state, long wakeMillis) {
        return OfflineEvents.change(state, (id, limit) -> tables.reading().eventsBefore(key, id, limit), wakeMillis);
    }
}
