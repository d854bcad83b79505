package dev.casty.postgres.outbox;

import dev.casty.journal.KeyedMessages;
import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/** A query for one batch of rows, limited in count and in bytes. */
final class BatchQuery {
    /** The size of a row, as in {@link OldestRow}. PostgreSQL computes it without reading a large payload. */
    static final String BYTES = "octet_length(payload) + length(signature)";

    private static final int MAX_ROWS = 256;

    /** A batch ends with the row that exceeds this size, because it must fit into one message between nodes. */
    private static final int MAX_BYTES = 512 * 1024;

    private final String sql;

    /** Selects the first rows of {@code source}, the text after {@code FROM}, in the given order. */
    BatchQuery(String source, String order) {
        sql = """
            SELECT id, receiver, receiver_type, message_type, signature, payload FROM (
                SELECT *, sum(bytes) OVER (ORDER BY %2$s) - bytes AS preceding_bytes
                FROM (SELECT *, %3$s AS bytes FROM %1$s ORDER BY %2$s LIMIT %4$s) oldest) sized
            WHERE preceding_bytes < %5$s ORDER BY %2$s
            """.formatted(source, order, BYTES, MAX_ROWS, MAX_BYTES);
    }

    /** Returns how many rows of this size a batch can have. */
    static int maxRowsLike(OldestRow row) {
        return Math.min(MAX_ROWS, MAX_BYTES / Math.max(1, row.bytes()) + 1);
    }

    List<OutboxRow> run(DatabaseConnection connection, Object... parameters) throws SQLException {
        return connection.query(
                sql,
                row -> new OutboxRow(
                        row.getObject(1, UUID.class),
                        new KeyedMessages.Encoded(
                                row.getString(2),
                                row.getString(3),
                                row.getString(4),
                                row.getString(5),
                                row.getBytes(6))),
                parameters);
    }
}
