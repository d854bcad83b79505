package dev.casty.postgres.journal;

import dev.casty.Health;
import dev.casty.journal.JournalException;
import dev.casty.postgres.database.ConnectionPool;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.journal.query.Query;
import dev.casty.postgres.journal.query.ReaderPool;
import dev.casty.runtime.time.BackgroundLoop;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Purges the rows of deleted actors and dead processes once a minute, measures the tables and looks for old snapshots.
 *
 * <p>The work runs on the read connections in small steps, so it needs no connection of its own and never delays a
 * commit. A round continues until nothing is left, so it keeps up with any rate of deletions.
 */
final class Maintenance implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Maintenance.class);

    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final int ROWS_PER_STEP = 1000;

    /** A lost purge is simply repeated, so it doesn't wait for the disk or for a standby. */
    private static final String WITHOUT_WAITING = "set_config('synchronous_commit', 'off', true)";

    /**
     * A deleted actor's row stays for a day, because its owner may continue with the next sequence number. The array
     * makes the planner search once, whatever the statistics say. The lower bound skips the dead index entries of
     * earlier steps.
     */
    private static final String PURGE_ACTORS = """
        WITH purged AS (
            DELETE FROM {actor} WHERE key = ANY (ARRAY (
                SELECT key FROM {actor} WHERE deleted_at >= ?::timestamptz AND deleted_at < now() - interval '1 day'
                ORDER BY deleted_at LIMIT %s FOR UPDATE SKIP LOCKED))
            RETURNING deleted_at
        )
        SELECT count(*), coalesce(max(deleted_at), 'infinity')::text, %s FROM purged
        """.formatted(ROWS_PER_STEP, WITHOUT_WAITING);

    private static final String PURGE_WRITERS_AND_MEASURE = """
        WITH purged AS (DELETE FROM {writer} WHERE id <> 0 AND seen_at < now() - interval '1 day')
        SELECT sum(pg_total_relation_size(to_regclass(name)))::bigint, %s FROM unnest(?::text[]) AS name
        """.formatted(WITHOUT_WAITING);

    private final ReaderPool readers;
    private final JournalMetrics metrics;
    private final Query.Context context;
    private final SnapshotWatch snapshots = new SnapshotWatch();
    private final BackgroundLoop loop =
            new BackgroundLoop("casty-postgres-maintenance", INTERVAL, this::run, Maintenance::failed);

    private record Step(long purged, String upTo) {}

    Maintenance(ReaderPool readers, JournalMetrics metrics, Query.Context context) {
        this.readers = readers;
        this.metrics = metrics;
        this.context = context;
        loop.wake();
    }

    private void run() {
        measure();
        purgeActors();
        await(snapshots::check);
    }

    private static void failed(RuntimeException cause) {
        LOG.warn(
                "Routine maintenance of the journal failed, and will be retried in a minute: {}."
                        + " Actors are not affected. Check the database if this repeats",
                cause.getMessage());
    }

    private void measure() {
        double bytes = Double.NaN;
        try {
            bytes = await(Maintenance::purgeWritersAndMeasure).doubleValue();
        } finally {
            metrics.size(bytes);
        }
    }

    Optional<Health.Reason> warning() {
        return snapshots.warning();
    }

    private void purgeActors() {
        var step = new Step(ROWS_PER_STEP, "-infinity");
        while (step.purged() == ROWS_PER_STEP && !loop.isStopped()) {
            var from = step.upTo();
            step = await(connection ->
                    connection.queryOne(PURGE_ACTORS, row -> new Step(row.getLong(1), row.getString(2)), from));
        }
    }

    private static long purgeWritersAndMeasure(DatabaseConnection connection) throws SQLException {
        Object names = Stream.of("actor", "entry", "state", "request")
                .map(connection.tables()::name)
                .toArray(String[]::new);
        return connection.queryLong(PURGE_WRITERS_AND_MEASURE, names);
    }

    /** Runs short work on a read connection, and blocks until it is done. */
    <T> T await(ConnectionPool.Use<T> work) {
        var query = Query.of(context, connection -> {
            try {
                return work.run(connection);
            } catch (SQLException e) {
                if (SqlErrorKind.isPermissionDenied(e)) {
                    // Unlike an outage, this must not cost the readers their connection.
                    throw new JournalException(SqlErrorKind.describe(e), e);
                }
                throw e;
            }
        });
        readers.submit(query);
        return query.result().join();
    }

    /** Stops after the current step, which the readers complete when they are closed. */
    @Override
    public void close() {
        loop.stop();
    }
}
