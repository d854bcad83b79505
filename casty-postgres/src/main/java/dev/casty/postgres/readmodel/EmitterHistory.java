package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.runtime.storage.readmodel.LogRecord;
import java.sql.SQLException;
import java.util.List;

/** Reads the logged events of one emitter. */
public final class EmitterHistory {
    /**
     * The plan is generic. With {@code emitter = ?}, the primary key would have the right order too, and if a few emitters fill
     * the log, the planner would walk it for all others as well. Only the emitter's index has the order of these ranges.
     */
    private static final String OLDEST_FIRST =
            PostgresEventLog.read("(emitter, id) > (?, ?) AND emitter <= ?", false, "emitter,");

    private static final String NEWEST_FIRST =
            PostgresEventLog.read("(emitter, id) < (?, ?) AND emitter >= ?", true, "emitter DESC,");

    private EmitterHistory() {}

    /** See {@link dev.casty.runtime.storage.readmodel.LogStore#history}. */
    public static List<LogRecord> read(
            DatabaseConnection connection, String emitter, long afterId, boolean isReversed, int limit)
            throws SQLException {
        return connection.query(
                isReversed ? NEWEST_FIRST : OLDEST_FIRST,
                PostgresEventLog::record,
                emitter,
                isReversed && afterId == 0 ? Long.MAX_VALUE : afterId,
                emitter,
                limit);
    }
}
