package dev.casty.postgres.outbox;

import dev.casty.ActorSystem;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;

/**
 * Moves a batch of rows from the table to the {@link OutboxRelay}. It holds no lock and depends on no timeout, so any
 * number of processes may run it, and each may pause or crash between any two steps.
 *
 * <p>A row is deleted only after the relay has committed it, and the relay forgets a batch only after it was deleted.
 * There is no offset, so the order in which transactions commit doesn't matter.
 *
 * <p>A failover or restore loses the newest commits of both the table and the journal, while a transfer may still act
 * on what it has seen before. Two rules make that harmless:
 *
 * <ul>
 *   <li>Rows are deleted only in an epoch in which the relay has written a state that lists them.
 *   <li>The relay takes a batch only under a reservation that was written after the batch was read, in the same epoch.
 *       If the reservation has survived, so have the rows' transactions and the deletion of the previous batch.
 * </ul>
 */
public final class OutboxTransfer {
    /** Longer than a failover, and independent of the application's ask timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private OutboxTransfer() {}

    /**
     * Transfers one batch. After a failure, a retry is safe.
     *
     * @param ticket a value that no other transfer uses
     * @return false if no row was ready, or if another process was faster
     */
    public static boolean run(OutboxTable table, ActorSystem system, UUID ticket) throws SQLException {
        var epoch = table.epochIfReady().orElse(null);
        if (epoch == null) {
            return false;
        }
        var relay = OutboxRelayRef.of(system);
        var last = relay.ask(new OutboxRelay.Begin(), TIMEOUT);
        table.delete(epoch, last.ids());
        var rows = table.readBatch();
        if (rows.isEmpty()
                || !relay.ask(new OutboxRelay.Reserve(last.version(), ticket), TIMEOUT)
                || !table.contains(epoch, rows.stream().map(OutboxRow::id).toList())) {
            return false;
        }
        var taken = relay.ask(new OutboxRelay.Take(ticket, rows), TIMEOUT);
        table.delete(epoch, taken.ids());
        table.postpone(taken.errors());
        return !taken.ids().isEmpty() || !taken.errors().isEmpty();
    }
}
