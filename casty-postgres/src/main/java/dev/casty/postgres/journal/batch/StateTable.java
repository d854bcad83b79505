package dev.casty.postgres.journal.batch;

import dev.casty.journal.QueryableStates;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.TableVersion;
import java.sql.SQLException;
import java.util.List;

/** Tracks whether the table of queryable states exists. Another node may create it at any time. */
public final class StateTable {
    private StateRows rows = StateRows.NONE;

    /** Returns the part of a batch with which these runs change the table. */
    public StateRows rowsFor(List<EntryRun> runs, QueryableStates states, DatabaseConnection connection)
            throws SQLException {
        if (runs.stream().noneMatch(EntryRun::changesQueryableState)) {
            return StateRows.NONE;
        }
        if (rows == StateRows.NONE && TableVersion.hasStates(connection)) {
            rows = KeyColumn.isWritten(connection, states) ? StateRows.withKeys(states) : StateRows.WITHOUT_KEYS;
        }
        return rows;
    }
}
