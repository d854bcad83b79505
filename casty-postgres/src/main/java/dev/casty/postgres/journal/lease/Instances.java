package dev.casty.postgres.journal.lease;

import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The rows of the writer table with which the processes of a {@link Handover} announce themselves. Their ids are above
 * those of cluster nodes, and {@code session} is 1 while a process asks for the lease. A process without the setting sees
 * them as competing writers.
 */
final class Instances {
    static final long MIN_ID = 1L << 30;
    static final long MAX_ID = 2 * MIN_ID;

    /** The condition for row 0 if its holder doesn't take part. */
    static final String OTHER_HOLDER =
            "id = 0 AND holder NOT IN (SELECT holder FROM {writer} WHERE holder IS NOT NULL AND id >= " + MIN_ID + ")";

    /** A request is repeated several times within this period, so one of a paused process soon stops counting. */
    static final Duration REQUEST_VALIDITY = Duration.ofSeconds(1);

    private static final String ADD = "INSERT INTO {writer} (id, holder, name, seen_at) VALUES (?, ?, ?, now())";

    private static final String HEARTBEAT = """
        UPDATE {writer} SET session = ?, batch = batch + 1, seen_at = now(), backend = nullif(?, 0),
            backend_start = (SELECT backend_start FROM pg_stat_get_activity(pg_backend_pid()))
        WHERE id = ? AND holder = ?
        """;

    private static final String OTHERS = """
        SELECT w.id, w.name, w.session = 1 AND w.seen_at > now() - ? * interval '1 ms', %s
        FROM {writer} w
        WHERE w.id >= ? AND w.holder <> ? AND w.seen_at > now() - ? * interval '1 ms' ORDER BY w.id
        """.formatted(CompetingWriters.MAY_BE_CONNECTED);

    private final long id = ThreadLocalRandom.current().nextLong(MIN_ID, MAX_ID);
    private final WriterLease lease;

    /** A process that has sent a heartbeat within the last lease. */
    record Instance(long id, String name, boolean isAsking, boolean mayBeConnected) {}

    Instances(WriterLease lease) {
        this.lease = lease;
    }

    void join(DatabaseConnection connection, List<String> classes) throws SQLException {
        connection.update(ADD, id, lease.holder(), lease.name());
        Applications.record(connection, id, classes);
        heartbeat(connection, false);
    }

    /**
     * Shows that this process is alive, and whether it asks for the lease.
     *
     * @throws LeaseLostException if its row is gone
     */
    void heartbeat(DatabaseConnection connection, boolean isAsking) throws SQLException {
        if (connection.update(HEARTBEAT, isAsking ? 1 : 0, connection.backend().pid(), id, lease.holder()) == 0) {
            throw new LeaseLostException("the journal " + connection.tables().describe() + " no longer lists this"
                    + " process, because it was restored or another process has taken over. Restart this process");
        }
    }

    List<Instance> others(DatabaseConnection connection) throws SQLException {
        return connection.query(
                OTHERS,
                row -> new Instance(row.getLong(1), row.getString(2), row.getBoolean(3), row.getBoolean(4)),
                REQUEST_VALIDITY.toMillis(),
                MIN_ID,
                lease.holder(),
                lease.duration().toMillis());
    }

    void leave(DatabaseConnection connection) throws SQLException {
        connection.update("DELETE FROM {writer} WHERE id = ?", id);
        Applications.remove(connection, id);
    }
}
