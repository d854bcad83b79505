package dev.casty.postgres.outbox;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SearchPath;
import dev.casty.query.Page;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The outbox table in PostgreSQL. Not thread-safe. */
public final class SqlOutboxTable implements OutboxTable {
    /**
     * A failover or a physical restore changes the first part, and restoring a dump changes the second. The third is
     * the version of a row that is written only once, so it changes if the rows are restored in place.
     */
    private static final String EPOCH = """
        concat_ws('/', extract(epoch FROM pg_postmaster_start_time()), pg_relation_filenode(tableoid),
            (SELECT w.xmin FROM {writer} w WHERE w.id = %s))
        """.formatted(SearchPath.OWNER_ROW);

    private static final String ROWS_IN_EPOCH = "FROM {outbox} WHERE id = ANY (?::uuid[]) AND " + EPOCH + " = ?";

    /** Waiting as long as the row is old doubles the pause with each attempt. */
    private static final String POSTPONE = """
        UPDATE {outbox} o SET error = f.error,
            retry_at = now() + least(greatest(now() - enqueued_at, interval '1 second'), interval '1 minute')
        FROM unnest(?::uuid[], ?::text[]) AS f (id, error) WHERE o.id = f.id
        """;

    private final DatabaseConnection connection;
    private ReceiverScan scan;
    private boolean isBetweenRounds = true;

    public SqlOutboxTable(DatabaseConnection connection) {
        this.connection = connection;
        scan = new SequentialScan(connection);
    }

    /** The index may be created while the process runs. If it is dropped, a slow scan ends the connection. */
    @Override
    public Page nextPage() throws SQLException {
        if (isBetweenRounds && scan instanceof SequentialScan && ReceiverIndex.exists(connection)) {
            scan = new IndexedScan(connection);
        }
        var page = scan.nextPage();
        isBetweenRounds = page.isLast();
        return page;
    }

    @Override
    public List<OutboxRow> readBatch(List<Quota> quotas) throws SQLException {
        return scan.readBatch(quotas);
    }

    @Override
    public Optional<String> epoch() throws SQLException {
        return connection.queryFirst(
                "SELECT " + EPOCH + " FROM {outbox} ORDER BY position LIMIT 1", row -> row.getString(1));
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

    private static String[] array(Collection<?> values) {
        return values.stream().map(Object::toString).toArray(String[]::new);
    }
}
