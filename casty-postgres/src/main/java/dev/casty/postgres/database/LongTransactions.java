package dev.casty.postgres.database;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps the retries of a change that needs an exclusive lock from stalling writers, which queue behind each attempt. A
 * transaction that had a lock at the previous attempt and still has it is probably a backup or a report. Thread-safe.
 */
public final class LongTransactions {
    /** An autovacuum is left out, because it gives way. Other users' start times are hidden, so they can't be used. */
    private static final String HOLDERS = """
        SELECT DISTINCT l.virtualtransaction, concat('process ', l.pid, ', ' || nullif(a.application_name, ''))
        FROM pg_locks l LEFT JOIN pg_stat_activity a USING (pid)
        WHERE l.relation = to_regclass(?) AND l.database = (SELECT oid FROM pg_database WHERE datname = current_database())
            AND l.granted AND l.mode <> 'ShareUpdateExclusiveLock' AND l.pid IS DISTINCT FROM pg_backend_pid()
        ORDER BY 2
        """;

    private final Map<String, List<Holder>> previous = new ConcurrentHashMap<>();

    private record Holder(String transaction, String description) {}

    /** Fails like a lock timeout if a transaction has been using a table, given by its quoted name, since the last call. */
    public void requireNone(DatabaseConnection connection, String table) throws SQLException {
        var holders = connection.query(HOLDERS, row -> new Holder(row.getString(1), row.getString(2)), table);
        var earlier = previous.put(table, holders);
        for (var each : holders) {
            if (earlier != null && earlier.contains(each)) {
                throw new SQLException("a long transaction uses " + table + ": " + each.description(), "55P03");
            }
        }
    }
}
