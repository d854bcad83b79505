package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.ConnectionPool;
import dev.casty.postgres.database.DatabaseCheck;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.spi.ActorType;
import dev.casty.spi.Projector;
import dev.casty.stream.ProjectionTransactions;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The event log in PostgreSQL.
 *
 * @param emitters the result of {@link LogStore#emitters}
 * @param migrates whether the journal may run DDL
 */
record PostgresEventLog(
        List<ActorType<?, ?>> emitters,
        ConnectionPool pool,
        ProjectionConnections connections,
        DatabaseCheck database,
        boolean migrates)
        implements LogStore {
    /** Takes a condition, a direction and the leading sort keys, and the limit as its last parameter. It ends with the row that exceeds the size. */
    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String READ = """
        SELECT id, emitter_type, emitter, position, (extract(epoch FROM emitted_at) * 1000)::bigint, type, signature, payload
        FROM (
            SELECT *, sum(length(payload)) OVER (ORDER BY id %2$s) - length(payload) AS before
            FROM (SELECT * FROM {event} WHERE %1$s ORDER BY %4$s id %2$s LIMIT ?) page
        ) sized
        WHERE before < %3$s ORDER BY id %2$s
        """;

    private static final String REWRITE = """
        UPDATE {event} e SET signature = g.signature, payload = g.payload
        FROM unnest(?::bigint[], ?::text[], ?::bytea[]) AS g (id, signature, payload) WHERE e.id = g.id
        """;

    /** Locks the classes' rows, so that events are not purged while a projection is moved to the beginning. */
    private static final String LOCK_RETENTION = """
        INSERT INTO {retention} AS r (emitter_type) SELECT DISTINCT unnest(?::text[]) ORDER BY 1
        ON CONFLICT (emitter_type) DO UPDATE SET checked_to = r.checked_to RETURNING emitter_type, is_purged, checked_to
        """;

    /** Takes the locks of {@link #LOCK_RETENTION}, and selects the classes of which events have been purged. */
    static final String LOCK_AND_FIND_PURGED =
            "WITH locked AS (" + LOCK_RETENTION + ") SELECT emitter_type FROM locked WHERE is_purged";

    /**
     * The log is roughly in the order of time, so the first event that hasn't expired ends the search. The result is the id of an
     * expired event, because a gap after that may be an event that is still in flight.
     */
    private static final String PURGEABLE = """
        SELECT least(coalesce(max(id) FILTER (WHERE is_expired), 0), (SELECT min(position) FROM {projection} WHERE ? = ANY (emitters)))
        FROM (
            SELECT id, bool_and(emitted_at < timestamptz 'epoch' + ? * interval '1 ms') OVER (ORDER BY id) AS is_expired
            FROM (SELECT id, emitted_at FROM {event} WHERE id > ? ORDER BY id LIMIT 5000) page
        ) checked
        """;

    private static final String PURGE = """
        WITH purged AS (DELETE FROM {event} WHERE id > ? AND id <= ? AND emitter_type = ? RETURNING 1)
        UPDATE {retention} SET checked_to = ?, is_purged = is_purged OR EXISTS (SELECT FROM purged) WHERE emitter_type = ?
        """;

    static String read(String condition, boolean isReversed, String leadingKeys) {
        return READ.formatted(condition, isReversed ? "DESC" : "", MAX_READ_BYTES, leadingKeys);
    }

    static LogRecord record(ResultSet row) throws SQLException {
        return new LogRecord(
                row.getLong(1),
                row.getString(2),
                row.getString(3),
                row.getString(4),
                row.getLong(5),
                row.getString(6),
                row.getString(7),
                row.getBytes(8));
    }

    @Override
    public List<LogRecord> history(String emitter, long afterId, boolean isReversed, int limit) {
        return pool.run(
                "reading the event log",
                connection -> EmitterHistory.read(connection, emitter, afterId, isReversed, limit));
    }

    @Override
    public void rewrite(List<LogRecord> records) {
        pool.run(
                "rewriting logged events",
                connection -> connection.update(
                        REWRITE,
                        records.stream().mapToLong(LogRecord::id).toArray(),
                        records.stream().map(LogRecord::signature).toArray(String[]::new),
                        records.stream().map(LogRecord::payload).toArray(byte[][]::new)));
    }

    @Override
    public boolean purge(String emitterType, long beforeMillis) {
        return pool.run(
                "purging the event log",
                connection -> connection.inTransaction(() -> {
                    long from = connection.queryOne(
                            LOCK_RETENTION, row -> row.getLong(3), (Object) new String[] {emitterType});
                    long to = connection.queryLong(PURGEABLE, emitterType, Math.max(0, beforeMillis), from);
                    return to > from && connection.update(PURGE, from, to, emitterType, to, emitterType) > 0;
                }));
    }

    /** A position beyond the end is normal once the newest events are purged, but also the sign of a sequence that is behind. */
    @Override
    public List<Progress> progress() {
        return pool.run("reading the positions of the projections", connection -> {
            var registry = new ProjectionRegistry(connection);
            var progress = registry.progress();
            if (progress.stream().noneMatch(each -> each.end() > 0 && each.position() > each.end())) {
                return progress;
            }
            var problem = new LogReconciliation(connection).checkSequence(false);
            if (problem.isPresent()) {
                throw SqlErrorKind.otherDatabase(problem.get());
            }
            return registry.progress();
        });
    }

    @Override
    public Optional<String> reconcile() {
        return pool.run("checking the event log", connection -> new LogReconciliation(connection).run(false));
    }

    @Override
    public boolean remove(String projection) {
        return pool.run(
                "removing a projection",
                connection -> connection.inTransaction(() -> new ProjectionRegistry(connection).remove(projection)));
    }

    @Override
    public Cursor open(
            Projector projection,
            @Nullable ProjectionTransactions transactions,
            Consumer<String> warnings,
            Runnable pause) {
        var tables = pool.run("starting the projection " + projection.name(), connection -> {
            database.identify(connection);
            connection.inTransaction(() -> {
                new ProjectionRegistry(connection).register(projection, warnings);
                return true;
            });
            if (migrates) {
                new ProjectionMarkers(connection).add(projection.name());
            }
            return connection.tables();
        });
        return new ProjectionCursor(
                projection, transactions == null ? connections.open() : transactions, pool, tables, database);
    }
}
