package dev.casty.postgres.journal.batch;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Migrator;
import dev.casty.postgres.database.Schema;
import java.sql.SQLException;
import java.util.List;

/** Tracks whether the table of queryable states exists. Another node may create it at any time. */
public final class StateTable {
    private boolean exists;

    /** Returns whether these runs change the table. */
    public boolean changesWith(List<EntryRun> runs, DatabaseConnection connection) throws SQLException {
        if (runs.stream().noneMatch(EntryRun::changesQueryableState)) {
            return false;
        }
        exists = exists || new Migrator(connection).version() >= Schema.STATES;
        return exists;
    }
}
