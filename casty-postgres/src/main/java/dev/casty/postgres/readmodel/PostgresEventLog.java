package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.ConnectionPool;
import dev.casty.postgres.database.Connector;
import dev.casty.postgres.database.DatabaseCheck;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.storage.readmodel.ProjectionChecks;
import dev.casty.spi.ActorType;
import dev.casty.spi.Projector;
import dev.casty.stream.ProjectionTransactions;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The event log in PostgreSQL. */
record PostgresEventLog(List<ActorType<?, ?>> emitters, ConnectionPool pool, Connector source, DatabaseCheck database)
        implements LogStore {
    /** Takes a condition and a direction, and the limit as its last parameter. It ends with the row that exceeds the size. */
    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String READ = """
        SELECT id, emitter_type, emitter, position, (extract(epoch FROM emitted_at) * 1000)::bigint, type, signature, payload
        FROM (
            SELECT *, sum(length(payload)) OVER (ORDER BY id %2$s) - length(payload) AS before
            FROM (SELECT * FROM {event} WHERE %1$s ORDER BY id %2$s LIMIT ?) page
        ) sized
        WHERE before < %3$d ORDER BY id %2$s
        """;

    private static final String REWRITE = """
        UPDATE {event} e SET signature = g.signature, payload = g.payload
        FROM unnest(?::bigint[], ?::text[], ?::bytea[]) AS g (id, signature, payload) WHERE e.id = g.id
        """;

    private static final String PROGRESS = """
        SELECT p.*, (SELECT coalesce(max(id), 0) FROM {event}),
            (SELECT (extract(epoch FROM emitted_at) * 1000)::bigint FROM {event} WHERE id > p.position ORDER BY id LIMIT 1)
        FROM (SELECT name, min(position) AS position, max(target), coalesce(min(error), '') FROM {projection} GROUP BY name) p
        ORDER BY name
        """;

    /** Locks the classes' rows, so that events are not purged while a projection is moved to the beginning. */
    static final String LOCK_RETENTION = """
        INSERT INTO {retention} AS r (emitter_type) SELECT DISTINCT unnest(?::text[]) ORDER BY 1
        ON CONFLICT (emitter_type) DO UPDATE SET checked_to = r.checked_to RETURNING emitter_type, is_purged, checked_to
        """;

    /** The log is roughly in the order of time, so the first event that hasn't expired ends the search. */
    private static final String PURGEABLE = """
        SELECT least(coalesce(max(id), 0), min(id) FILTER (WHERE emitted_at >= timestamptz 'epoch' + ? * interval '1 ms') - 1,
            (SELECT min(position) FROM {projection} WHERE ? = ANY (emitters)))
        FROM (SELECT id, emitted_at FROM {event} WHERE id > ? ORDER BY id LIMIT 5000) page
        """;

    private static final String PURGE = """
        WITH purged AS (DELETE FROM {event} WHERE id > ? AND id <= ? AND emitter_type = ? RETURNING 1)
        UPDATE {retention} SET checked_to = ?, is_purged = is_purged OR EXISTS (SELECT FROM purged) WHERE emitter_type = ?
        """;

    static String read(String condition, boolean isReversed) {
        return READ.formatted(condition, isReversed ? "DESC" : "", MAX_READ_BYTES);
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
        var sql = read("emitter = ? AND id " + (isReversed ? "<" : ">") + " ?", isReversed);
        return pool.run(
                "reading the event log",
                connection -> connection.query(
                        sql,
                        PostgresEventLog::record,
                        emitter,
                        isReversed && afterId == 0 ? Long.MAX_VALUE : afterId,
                        limit));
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
                    long from = connection
                            .query(LOCK_RETENTION, row -> row.getLong(3), (Object) new String[] {emitterType})
                            .getFirst();
                    long to = connection.queryLong(PURGEABLE, Math.max(0, beforeMillis), emitterType, from);
                    return to > from && connection.update(PURGE, from, to, emitterType, to, emitterType) > 0;
                }));
    }

    @Override
    public List<Progress> progress() {
        return pool.run(
                "reading the positions of the projections",
                connection -> connection.query(
                        PROGRESS,
                        row -> new Progress(
                                row.getString(1),
                                row.getLong(2),
                                row.getLong(5),
                                row.getLong(3),
                                row.getLong(6),
                                row.getString(4))));
    }

    @Override
    public boolean remove(String projection) {
        return pool.run(
                "removing a projection",
                connection -> connection.update("DELETE FROM {projection} WHERE name = ?", projection) > 0);
    }

    @Override
    public Cursor open(Projector projection, @Nullable ProjectionTransactions transactions, Consumer<String> warnings) {
        var tables = pool.run("starting the projection " + projection.name(), connection -> {
            database.identify(connection);
            connection.inTransaction(() -> register(connection, projection, warnings));
            return connection.tables();
        });
        return new ProjectionCursor(
                projection, transactions == null ? new OwnTransactions(source) : transactions, pool, tables, database);
    }

    private static int register(DatabaseConnection connection, Projector projection, Consumer<String> warnings)
            throws SQLException {
        var emitters = projection.emitters().toArray(String[]::new);
        var purged = connection.query(LOCK_RETENTION, PostgresEventLog::purgedType, (Object) emitters).stream()
                .flatMap(Optional::stream)
                .toList();
        var stored = connection.query(
                "SELECT emitters FROM {projection} WHERE name = ? AND partition = 0",
                row -> List.of((String[]) row.getArray(1).getArray()),
                projection.name());
        ProjectionChecks.warnOfMissed(projection, stored.isEmpty() ? null : stored.getFirst(), purged, warnings);
        return stored.isEmpty()
                ? connection.update(
                        ProjectionCursor.CREATE + " DO NOTHING",
                        projection.name(),
                        projection.partitions(),
                        emitters,
                        projection.partitions())
                : connection.update(
                        "UPDATE {projection} SET emitters = ARRAY (SELECT DISTINCT unnest(emitters || ?::text[]))"
                                + " WHERE name = ? AND NOT emitters @> ?::text[]",
                        emitters,
                        projection.name(),
                        emitters);
    }

    /** Returns the class in a row of {@link #LOCK_RETENTION}, if any of its events have been purged. */
    static Optional<String> purgedType(ResultSet row) throws SQLException {
        return row.getBoolean(2) ? Optional.of(row.getString(1)) : Optional.empty();
    }
}
