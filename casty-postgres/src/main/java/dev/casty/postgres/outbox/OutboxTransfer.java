package dev.casty.postgres.outbox;

import dev.casty.ActorSystem;
import dev.casty.postgres.outbox.ReceiverScan.Quota;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Moves rows from the table to the {@link OutboxRelay}, in batches. It holds no lock and depends on no timeout, so any
 * number of processes may run it, and each may pause or crash between any two statements. Not thread-safe.
 *
 * <p>In each <em>round</em>, every receiver with waiting rows gets a quota of as many of its oldest rows as fit into
 * the relay and into one batch. The rows of a receiver for which the relay has no room are not read.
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

    /** The outcome of a step. */
    public enum Outcome {
        /** The round has further steps. */
        UNFINISHED,
        /** The round has ended, and has moved rows. */
        PROGRESSED,
        /** The round has ended, and the relay had room for none of the rows. */
        BLOCKED,
        /** The round has found no rows, or another process is transferring. */
        IDLE
    }

    private final OutboxRelayRef relay;

    /** The receivers of the current page that have not had their quota. */
    private List<OldestRow> waiting = List.of();

    private boolean isLastPage;
    private Outcome round = Outcome.IDLE;

    public OutboxTransfer(ActorSystem system) {
        relay = OutboxRelayRef.of(system);
    }

    /**
     * Transfers at most one batch. After a failure, a retry is safe.
     *
     * @param ticket a value that no other step uses
     */
    public Outcome step(OutboxTable table, UUID ticket) throws SQLException {
        if (waiting.isEmpty()) {
            var page = table.nextPage();
            waiting = page.rows();
            isLastPage = page.isLast();
        }
        if (!waiting.isEmpty() && !transferBatch(table, ticket)) {
            return Outcome.IDLE;
        } else if (!waiting.isEmpty() || !isLastPage) {
            return Outcome.UNFINISHED;
        }
        var outcome = round;
        round = Outcome.IDLE;
        return outcome;
    }

    /** Returns false if another process was faster. */
    private boolean transferBatch(OutboxTable table, UUID ticket) throws SQLException {
        var epoch = table.epoch().orElse(null);
        if (epoch == null) {
            waiting = List.of();
            return true;
        }
        var last = relay.ask(new OutboxRelay.Begin(waiting), TIMEOUT);
        table.delete(epoch, last.ids());
        var quotas = quotas(last.room());
        var rows = quotas.isEmpty() ? List.<OutboxRow>of() : table.readBatch(quotas);
        if (rows.isEmpty()) {
            waiting = List.of();
            noteOutcome(false);
            return true;
        } else if (!relay.ask(new OutboxRelay.Reserve(last.version(), ticket), TIMEOUT)
                || !table.contains(epoch, rows.stream().map(OutboxRow::id).toList())) {
            return false;
        }
        var taken = relay.ask(new OutboxRelay.Take(ticket, rows), TIMEOUT);
        if (taken.isTooLate()) {
            return false;
        }
        useQuotas(quotas, rows);
        noteOutcome(!taken.ids().isEmpty() || !taken.errors().isEmpty());
        table.delete(epoch, taken.ids());
        table.postpone(taken.errors());
        return true;
    }

    /** A relay that predates the admission policy reports no room, and takes any number of rows. */
    private List<Quota> quotas(@Nullable List<Integer> room) {
        var quotas = new ArrayList<Quota>();
        for (int i = 0; i < waiting.size(); i++) {
            int rows = room == null ? Integer.MAX_VALUE : room.get(i);
            if (rows > 0) {
                quotas.add(new Quota(waiting.get(i), rows));
            }
        }
        return quotas;
    }

    private void useQuotas(List<Quota> quotas, List<OutboxRow> batch) {
        var served = batch.stream().map(row -> row.message().receiver()).collect(Collectors.toSet());
        waiting = quotas.stream()
                .map(Quota::oldest)
                .filter(each -> !served.contains(each.receiver()))
                .toList();
    }

    private void noteOutcome(boolean hasProgressed) {
        round = hasProgressed || round == Outcome.PROGRESSED ? Outcome.PROGRESSED : Outcome.BLOCKED;
    }
}
