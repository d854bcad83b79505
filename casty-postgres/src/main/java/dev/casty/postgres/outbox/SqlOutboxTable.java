package dev.casty.postgres.outbox;

import dev.casty.journal.KeyedMessages;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SearchPath;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The outbox table in PostgreSQL. Not thread-safe. */
public final class SqlOutboxTable implements OutboxTable {
    private static final int BATCH_ROWS = 256;

    /** A batch ends with the row that exceeds this size, because it must fit into one message between nodes. */
    private static final int BATCH_BYTES = 512 * 1024;

    /**
     * A failover or a physical restore changes the first part, and restoring a dump changes the second. The third is
     * the version of a row that is written only once, so it changes if the rows are restored in place.
     */
    private static final String EPOCH = """
        concat_ws('/', extract(epoch FROM pg_postmaster_start_time()), pg_relation_filenode(tableoid),
            (SELECT w.xmin FROM {writer} w WHERE w.id = %d))
        """.formatted(SearchPath.OWNER_ROW);

    private static final String READY = """
        FROM {outbox} o WHERE NOT EXISTS (SELECT FROM {outbox} f WHERE f.receiver = o.receiver AND f.retry_at > now())
        ORDER BY position
        """;

    private static final String READ = """
        SELECT id, receiver, receiver_type, message_type, signature, payload FROM (
            SELECT *, sum(bytes) OVER (ORDER BY position) - bytes AS preceding_bytes
            FROM (SELECT *, octet_length(payload) + octet_length(signature) AS bytes %s LIMIT %d) oldest) sized
        WHERE preceding_bytes < %d ORDER BY position
        """.formatted(READY, BATCH_ROWS, BATCH_BYTES);

    private static final String ROWS_IN_EPOCH = "FROM {outbox} WHERE id = ANY (?::uuid[]) AND " + EPOCH + " = ?";

    /** Waiting as long as the row is old doubles the pause with each attempt. */
    private static final String POSTPONE = """
        UPDATE {outbox} o SET error = f.error,
            retry_at = now() + least(greatest(now() - enqueued_at, interval '1 second'), interval '1 minute')
        FROM unnest(?::uuid[], ?::text[]) AS f (id, error) WHERE o.id = f.id
        """;

    private static final String STATISTICS = """
        SELECT count(*), count(error), coalesce(extract(epoch FROM now() - min(enqueued_at)) * 1000, 0)::bigint,
            coalesce(min(message_type || ' to ' || receiver || ' in row ' || id || ': ' || error), '')
        FROM {outbox}
        """;

    /** The contents of the table, with the description of one failed row if there is any. */
    public record Statistics(long rows, long failedRows, Duration oldest, String exampleFailure) {}

    private final DatabaseConnection connection;

    public SqlOutboxTable(DatabaseConnection connection) {
        this.connection = connection;
    }

    @Override
    public Optional<String> epochIfReady() throws SQLException {
        return connection.query("SELECT " + EPOCH + " " + READY + " LIMIT 1", row -> row.getString(1)).stream()
                .findFirst();
    }

    @Override
    public List<OutboxRow> readBatch() throws SQLException {
        return connection.query(
                READ,
                row -> new OutboxRow(
                        row.getObject(1, UUID.class),
                        new KeyedMessages.Encoded(
                                row.getString(2),
                                row.getString(3),
                                row.getString(4),
                                row.getString(5),
                                row.getBytes(6))));
    }

    @Override
    public boolean contains(String epoch, List<UUID> ids) throws SQLException {
        return connection.queryLong("SELECT count(*) " + ROWS_IN_EPOCH, array(ids), epoch) == ids.size();
    }

    @Override
    public void delete(String epoch, List<UUID> ids) throws SQLException {
        if (!ids.isEmpty()) {
            connection.update("DELETE " + ROWS_IN_EPOCH, array(ids), epoch);
        }
    }

    @Override
    public void postpone(Map<UUID, String> errors) throws SQLException {
        if (!errors.isEmpty()) {
            connection.update(POSTPONE, array(errors.keySet()), array(errors.values()));
        }
    }

    Statistics statistics() throws SQLException {
        return connection
                .query(
                        STATISTICS,
                        row -> new Statistics(
                                row.getLong(1),
                                row.getLong(2),
                                Duration.ofMillis(Math.max(0, row.getLong(3))),
                                row.getString(4)))
                .getFirst();
    }

    private static String[] array(Collection<?> values) {
        return values.stream().map(Object::toString).toArray(String[]::new);
    }
}
