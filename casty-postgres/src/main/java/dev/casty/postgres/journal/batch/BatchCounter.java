package dev.casty.postgres.journal.batch;

import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/**
 * The row that counts the committed batches of one lease. After a reconnect, it shows whether the last batch was
 * committed, and whether the database has lost any.
 *
 * <p>While a backup holds a snapshot, PostgreSQL keeps every version of an updated row, and each lookup has to step
 * over all of them. The row therefore moves to a new id every few batches, so that its index entry has only a few
 * versions.
 */
public final class BatchCounter {
    /** The value of {@link #read} if there is no row. */
    public static final long MISSING = -1;

    /**
     * A common table expression that is left open for further conditions. It returns a row if the batch may be written.
     * The share lock on the lease makes a takeover wait for the commit, and creates no row version.
     */
    static final String ADVANCE = """
        batch AS MATERIALIZED (
            UPDATE {writer} SET id = ?, batch = ?, seen_at = now() WHERE id = ? AND batch = ?
            AND EXISTS (SELECT FROM {writer} l WHERE l.id = ? AND l.session = ? AND l.holder = ? FOR SHARE)
        """;

    private static final int BATCHES_PER_ID = 32;
    private static final long IDS_PER_LEASE = 1L << 32;

    private final long leaseId;

    /** The ids of different leases never overlap, provided that a lease id is less than 2^30. */
    public BatchCounter(long leaseId) {
        this.leaseId = leaseId;
    }

    /** Returns the id of the row after the given number of batches. */
    public long id(long batches) {
        return firstId() + batches / BATCHES_PER_ID % IDS_PER_LEASE;
    }

    private long firstId() {
        return -(leaseId + 2) * IDS_PER_LEASE;
    }

    private long lastId() {
        return firstId() + IDS_PER_LEASE - 1;
    }

    /** Returns the parameters of {@link #ADVANCE} for the batch with the given number. */
    public List<Object> advanceTo(long batch, long session, UUID holder) {
        return List.of(id(batch), batch, id(batch - 1), batch - 1, leaseId, session, holder);
    }

    public long read(DatabaseConnection connection) throws SQLException {
        return connection.queryLong(
                "SELECT coalesce(max(batch), " + MISSING + ") FROM {writer} WHERE id BETWEEN ? AND ?",
                firstId(),
                lastId());
    }

    public void reset(DatabaseConnection connection, long batches) throws SQLException {
        delete(connection);
        connection.update(
                "INSERT INTO {writer} (id, name, batch, seen_at) VALUES (?, 'batch counter', ?, now())",
                id(batches),
                batches);
    }

    public void delete(DatabaseConnection connection) throws SQLException {
        connection.update("DELETE FROM {writer} WHERE id BETWEEN ? AND ?", firstId(), lastId());
    }
}
