package dev.casty.journal.tool.location;

import dev.casty.journal.JournalException;
import dev.casty.postgres.journal.TableImport;
import dev.casty.runtime.storage.journal.ConvertedState;
import dev.casty.runtime.storage.journal.StoredStates;

/** Writes copied states into a journal in PostgreSQL. */
public record DatabaseTarget(TableImport filling, DatabaseLocation location) implements CopyTarget {
    public DatabaseTarget {
        var existing = location.occupantOf(filling.written());
        if (existing != null) {
            filling.close();
            throw new JournalException(location.notEmptyMessage(existing));
        }
    }

    @Override
    public void put(ConvertedState state) {
        filling.put(state.key(), state.range(), state.entries());
    }

    @Override
    public StoredStates readBack() {
        return new DatabaseStates(filling.written(), location.toString());
    }

    @Override
    public void commit() {
        filling.commit();
    }

    @Override
    public void close() {
        filling.close();
    }
}
