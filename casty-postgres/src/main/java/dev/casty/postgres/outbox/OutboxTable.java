package dev.casty.postgres.outbox;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The operations that a transfer needs of the outbox table. Each one is a transaction of its own.
 *
 * <p>An <em>epoch</em> is a period in which the database has lost no commits. A restart, failover or restore starts a
 * new one.
 */
public interface OutboxTable extends ReceiverScan {
    /** Returns the current epoch, or nothing if the table is empty. */
    Optional<String> epoch() throws SQLException;

    /** Returns whether the epoch is current and the table has all these rows, of which there is at least one. */
    boolean contains(String epoch, List<UUID> ids) throws SQLException;

    /** Deletes rows, unless the epoch has ended. */
    void delete(String epoch, List<UUID> ids) throws SQLException;

    /** Records why rows have failed. For a while, the scan leaves out their receivers. */
    void postpone(Map<UUID, String> errors) throws SQLException;
}
