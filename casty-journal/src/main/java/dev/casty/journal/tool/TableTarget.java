package dev.casty.journal.tool;

import dev.casty.journal.JournalException;
import dev.casty.postgres.journal.TableFilling;
import dev.casty.runtime.journal.MovedState;
import dev.casty.runtime.journal.StoredStates;

/** Writes copied states into a journal in PostgreSQL. */
record TableTarget(TableFilling filling, Tables tables) implements CopyTarget {
    TableTarget {
        var known = filling.written().find(tables::isActorKey);
        if (known != null) {
            filling.close();
            throw new JournalException(tables.notEmptyMessage(known));
        }
    }

    @Override
    public void put(MovedState state) {
        filling.put(state.key(), state.range(), state.entries());
    }

    @Override
    public StoredStates written() {
        return new TableStates(filling.written(), tables.toString());
    }

    @Override
    public void finish() {
        filling.commit();
    }

    @Override
    public void close() {
        filling.close();
    }
}
