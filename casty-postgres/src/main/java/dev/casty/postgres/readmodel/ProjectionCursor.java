package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.ConnectionPool;
import dev.casty.postgres.database.DatabaseCheck;
import dev.casty.postgres.database.Tables;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.storage.readmodel.ProjectionChecks;
import dev.casty.spi.Projector;
import dev.casty.stream.ProjectionTransactions;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Advances a projection's positions in the transactions that apply its events. The lock on a position's row is the only
 * coordination: it admits one process at a time, and ends with that process's transaction.
 *
 * <p>Ids are assigned before the commit, so a gap may be an event that is still in flight. Its transaction has locked the
 * table before it took the id. Once all transactions that hold that lock now have ended, the remaining gaps below a visible
 * id are therefore permanent. Transactions that don't write the log are never waited for.
 */
final class ProjectionCursor implements LogStore.Cursor {
    private static final long MAX_GAP_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long GAP_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Ends with an incomplete conflict clause. */
    static final String CREATE = """
        INSERT INTO {projection} (name, partitions, emitters, partition, position, target)
        SELECT ?, ?, ?::text[], generate_series(0, ? - 1), 0, (SELECT coalesce(max(id), 0) FROM {event})
        ON CONFLICT (name, partition)
        """;

    private static final String RESET = CREATE
            + "DO UPDATE SET (partitions, emitters, position, target, error) = (excluded.partitions,"
            + " excluded.emitters, 0, excluded.target, NULL)";
    private static final String OF_WORKER =
            "name = ? AND partition % ? = ? AND position < (SELECT max(id) FROM {event})";
    private static final String HAS_WORK = "SELECT EXISTS (SELECT FROM {projection} WHERE " + OF_WORKER
            + "), EXISTS (SELECT FROM {projection} WHERE name = ?)";
    private static final String LOCK = "SELECT partition, partitions, position, emitters FROM {projection} WHERE "
            + OF_WORKER + " ORDER BY position LIMIT 1 FOR UPDATE SKIP LOCKED";
    private static final String WINDOW =
            "SELECT coalesce(max(id), 0), count(*) FROM (SELECT id FROM {event} WHERE id > ? ORDER BY id LIMIT ?) page";
    private static final String EVENTS =
            PostgresEventLog.read("id > ? AND id <= ? AND hash % ? = ? AND emitter_type = ANY (?::text[])", false);

    private static final String WRITERS = """
        SELECT virtualtransaction FROM pg_locks
        WHERE relation = to_regclass(?) AND mode = 'RowExclusiveLock' AND granted AND pid IS DISTINCT FROM pg_backend_pid()
            AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
        """;

    private final Projector projection;
    private final ProjectionTransactions transactions;
    private final ConnectionPool pool;
    private final Tables tables;
    private final DatabaseCheck database;

    /** By worker: whether its last attempt has found work, so that the next one needn't look first. */
    private final boolean[] isBusy;

    private record Partition(int number, int count, long position, List<String> emitters) {
        static Partition read(ResultSet row) throws SQLException {
            return new Partition(row.getInt(1), row.getInt(2), row.getLong(3), List.of((String[])
                    row.getArray(4).getArray()));
        }
    }

    private record Window(long end, long count) {}

    ProjectionCursor(
            Projector projection,
            ProjectionTransactions transactions,
            ConnectionPool pool,
            Tables tables,
            DatabaseCheck database) {
        this.projection = projection;
        this.transactions = transactions;
        this.pool = pool;
        this.tables = tables;
        this.database = database;
        isBusy = new boolean[projection.partitions()];
    }

    @Override
    public boolean advance(int worker, int limit, LogStore.Handler handler) throws Exception {
        boolean wasBusy = isBusy[worker];
        isBusy[worker] = false;
        if (wasBusy || hasWork(worker)) {
            transactions.run(connection -> {
                var session = new ProjectionSession(connection, tables, database, projection.name());
                var locked = session.query(LOCK, Partition::read, projection.name(), projection.partitions(), worker);
                boolean hasMoved = !locked.isEmpty()
                        && advance(
                                session, locked.getFirst(), limit, record -> handler.handle(record, () -> connection));
                session.end();
                isBusy[worker] = hasMoved;
            });
        }
        return isBusy[worker];
    }

    private boolean hasWork(int worker) {
        var found = pool.run(
                        "polling the event log",
                        connection -> connection.query(
                                HAS_WORK,
                                row -> List.of(row.getBoolean(1), row.getBoolean(2)),
                                projection.name(),
                                projection.partitions(),
                                worker,
                                projection.name()))
                .getFirst();
        if (!found.getLast()) {
            throw new IllegalStateException("the projection " + projection.name()
                    + " has no position, because it was removed or an older database was restored. Rebuild it");
        }
        return found.getFirst();
    }

    private interface Apply {
        void to(LogRecord record) throws Exception;
    }

    private boolean advance(ProjectionSession session, Partition partition, int limit, Apply apply) throws Exception {
        ProjectionChecks.requireEmitters(projection, partition.emitters());
        var window = session.query(
                        WINDOW,
                        row -> new Window(row.getLong(1), row.getLong(2)),
                        partition.position(),
                        limit * partition.count())
                .getFirst();
        if (window.count() == 0 || window.end() - partition.position() > window.count() && !awaitWriters(session)) {
            return false;
        }
        var events = session.query(
                EVENTS,
                PostgresEventLog::record,
                partition.position(),
                window.end(),
                partition.count(),
                partition.number(),
                partition.emitters().toArray(String[]::new),
                limit);
        for (var each : events) {
            apply.to(each);
        }
        boolean mayHaveMore = events.size() == limit
                || events.stream().mapToLong(LogRecord::bytes).sum() >= LogStore.MAX_READ_BYTES;
        session.update(
                "UPDATE {projection} SET position = ?, error = NULL WHERE name = ? AND partition = ?",
                mayHaveMore ? events.getLast().id() : window.end(),
                projection.name(),
                partition.number());
        return true;
    }

    /** Returns false if a transaction that is writing the log now doesn't end soon. */
    private boolean awaitWriters(ProjectionSession session) throws SQLException {
        var writers = new HashSet<>(writers(session));
        long deadline = System.nanoTime() + MAX_GAP_WAIT_NANOS;
        while (!writers.isEmpty() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(GAP_POLL_NANOS);
            writers.retainAll(writers(session));
        }
        return writers.isEmpty();
    }

    private List<String> writers(ProjectionSession session) throws SQLException {
        return session.query(WRITERS, row -> row.getString(1), tables.name("event"));
    }

    @Override
    public void reportFailure(int worker, String error) {
        pool.run(
                "storing the error of a projection",
                connection -> connection.update(
                        "UPDATE {projection} SET error = ? WHERE (name, partition) IN (SELECT name, partition FROM"
                                + " {projection} WHERE "
                                + OF_WORKER + " FOR UPDATE SKIP LOCKED)",
                        error.replace('\0', '?'),
                        projection.name(),
                        projection.partitions(),
                        worker));
    }

    @Override
    public void rebuild(boolean acceptsPurged, LogStore.Reset reset) throws Exception {
        var emitters = projection.emitters().toArray(String[]::new);
        transactions.run(connection -> {
            var session = new ProjectionSession(connection, tables, database, projection.name());
            var purged =
                    session
                            .query(PostgresEventLog.LOCK_RETENTION, PostgresEventLog::purgedType, (Object) emitters)
                            .stream()
                            .flatMap(Optional::stream)
                            .toList();
            ProjectionChecks.requireComplete(projection, acceptsPurged ? List.of() : purged);
            session.update("SELECT FROM {projection} WHERE name = ? ORDER BY partition FOR UPDATE", projection.name());
            reset.run(() -> connection);
            session.update(
                    "DELETE FROM {projection} WHERE name = ? AND partition >= ?",
                    projection.name(),
                    projection.partitions());
            session.update(RESET, projection.name(), projection.partitions(), emitters, projection.partitions());
            session.end();
        });
    }

    @Override
    public void close() {
        if (transactions instanceof OwnTransactions own) {
            own.close();
        }
    }
}
