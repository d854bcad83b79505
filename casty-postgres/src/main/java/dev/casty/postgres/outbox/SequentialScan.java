package dev.casty.postgres.outbox;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.query.Page;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Pages through all rows in the order of their insertion, for a table without the {@link ReceiverIndex}. A round takes
 * time in proportion to the backlog. A receiver may appear in several pages, and is then described by a later row than
 * its oldest, which is harmless because the relay checks each row that it takes.
 */
final class SequentialScan implements ReceiverScan {
    private static final String PAGE = """
        SELECT position, receiver, receiver_type, %s,
            (SELECT true FROM {outbox} f WHERE f.receiver = o.receiver AND f.retry_at > now() LIMIT 1)
        FROM {outbox} o WHERE position > ? ORDER BY position LIMIT %s
        """.formatted(BatchQuery.BYTES, PAGE_RECEIVERS);

    private static final BatchQuery BATCH =
            new BatchQuery("{outbox} WHERE receiver = ANY (?::text[]) AND position <= ?", "position");

    private final DatabaseConnection connection;
    private long nextPageAfter = Long.MIN_VALUE;
    private long endOfPage = Long.MAX_VALUE;

    private record Found(long position, OldestRow row, boolean isPostponed) {}

    SequentialScan(DatabaseConnection connection) {
        this.connection = connection;
    }

    @Override
    public Page nextPage() throws SQLException {
        var found = connection.query(PAGE, SequentialScan::read, nextPageAfter);
        var oldest = new LinkedHashMap<String, OldestRow>();
        for (var each : found) {
            endOfPage = each.position();
            if (!each.isPostponed()) {
                oldest.putIfAbsent(each.row().receiver(), each.row());
            }
        }
        boolean isLast = found.size() < PAGE_RECEIVERS;
        nextPageAfter = isLast ? Long.MIN_VALUE : endOfPage;
        return new Page(List.copyOf(oldest.values()), isLast);
    }

    private static Found read(ResultSet row) throws SQLException {
        return new Found(
                row.getLong(1), new OldestRow(row.getString(2), row.getString(3), row.getInt(4)), row.getBoolean(5));
    }

    @Override
    public List<OutboxRow> readBatch(List<Quota> quotas) throws SQLException {
        return BATCH.run(
                connection,
                quotas.stream().map(each -> each.oldest().receiver()).toArray(String[]::new),
                endOfPage);
    }
}
