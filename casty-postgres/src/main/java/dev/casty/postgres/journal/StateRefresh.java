package dev.casty.postgres.journal;

import dev.casty.journal.JournalException;
import dev.casty.journal.QueryableStates;
import dev.casty.postgres.database.Database;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.journal.batch.KeyColumn;
import dev.casty.postgres.migration.Migrator;
import dev.casty.postgres.migration.TableUpgrade;
import dev.casty.postgres.readmodel.StateBackfill;
import java.sql.SQLException;
import java.time.Duration;

/** Runs a full {@link StateBackfill} on request, without opening the journal. */
public final class StateRefresh {
    private StateRefresh() {}

    /** Returns the number of rows that were missing, outdated or obsolete. */
    public static long run(Database database, boolean migrates, Duration lease) {
        var states = new QueryableStates();
        try (var connection = database.connect(Purposes.STATE_REFRESH, opening -> {
            TableUpgrade.run(opening, migrates, lease);
            var migrator = new Migrator(opening, migrates);
            migrator.requireTables();
            migrator.requireStates();
            KeyColumn.addIfWanted(opening, states, migrates);
        })) {
            return StateBackfill.refresh(connection, states);
        } catch (SQLException e) {
            throw new JournalException(
                    "the states in " + database.describe() + " can't be refreshed: " + SqlErrorKind.describe(e)
                            + ". The rows written so far remain, and a retry is safe",
                    e);
        }
    }
}
