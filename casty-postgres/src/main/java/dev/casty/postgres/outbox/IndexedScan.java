package dev.casty.postgres.outbox;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.query.Page;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/**
 * Visits the receivers in the order of their names, with one lookup in the {@link ReceiverIndex} for each (a loose
 * index scan). A round therefore costs the same however many rows each receiver has.
 */
final class IndexedScan implements ReceiverScan {
    private static final String NEXT_RECEIVER = """
        SELECT receiver, receiver_type, %s, retry_at > now() FROM {outbox}
        WHERE receiver > %%s ORDER BY receiver, position LIMIT 1
        """.formatted(BatchQuery.BYTES);

    private static final String PAGE =
            """
            WITH RECURSIVE oldest (name, type, bytes, postponed, place) AS (
                SELECT *, 1 FROM (%s) first
                UNION ALL SELECT next.*, place + 1 FROM oldest, LATERAL (%s) next WHERE place < %s)
            SELECT * FROM oldest ORDER BY place
            """.formatted(NEXT_RECEIVER.formatted("?"), NEXT_RECEIVER.formatted("name"), PAGE_RECEIVERS);

    /** With {@code =} instead of {@code BETWEEN}, the planner could walk through all rows by their position. */
    private static final BatchQuery BATCH = new BatchQuery("""
        unnest(?::text[], ?::integer[]) WITH ORDINALITY AS quota (name, room, place), LATERAL (
            SELECT * FROM {outbox} WHERE receiver BETWEEN name AND name ORDER BY receiver, position LIMIT room) own
        """, "place, position");

    private final DatabaseConnection connection;
    private String lastReceiver = "";

    private record Found(OldestRow row, boolean isPostponed) {}

    IndexedScan(DatabaseConnection connection) {
        this.connection = connection;
    }

    @Override
    public Page nextPage() throws SQLException {
        var found = connection.query(PAGE, IndexedScan::read, lastReceiver);
        boolean isLast = found.size() < PAGE_RECEIVERS;
        lastReceiver = isLast ? "" : found.getLast().row().receiver();
        return new Page(
                found.stream()
                        .filter(each -> !each.isPostponed())
                        .map(Found::row)
                        .toList(),
                isLast);
    }

    private static Found read(ResultSet row) throws SQLException {
        return new Found(new OldestRow(row.getString(1), row.getString(2), row.getInt(3)), row.getBoolean(4));
    }

    @Override
    public List<OutboxRow> readBatch(List<Quota> quotas) throws SQLException {
        return BATCH.run(
                connection,
                quotas.stream().map(each -> each.oldest().receiver()).toArray(String[]::new),
                quotas.stream()
                        .mapToInt(each -> Math.min(each.rows(), BatchQuery.maxRowsLike(each.oldest())))
                        .toArray());
    }
}
