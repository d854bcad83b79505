package dev.casty.postgres.journal;

import dev.casty.journal.Due;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.postgres.budget.ConnectionBudget;
import dev.casty.postgres.database.Connector;
import dev.casty.postgres.database.Database;
import dev.casty.postgres.database.Purpose;
import dev.casty.postgres.database.Reconnecting;
import dev.casty.postgres.journal.query.Query;
import dev.casty.postgres.journal.query.RangeFilter;
import dev.casty.postgres.journal.query.StateQuery;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitEntry;
import dev.casty.runtime.storage.commit.SharedCommitJournal;
import dev.casty.runtime.storage.journal.ForwardingJournal;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A cluster node's view of tables that all nodes share. */
public final class SharedLog extends ForwardingJournal implements SharedCommitJournal {
    private final PostgresLog log;
    private final RegisterWriter registers;
    private final Query.Context context;

    private SharedLog(PostgresLog log, RegisterWriter registers, Query.Context context) {
        super(log);
        this.log = log;
        this.registers = registers;
        this.context = context;
    }

    /** Opens the journal for one node. */
    public static SharedLog open(Database database, OpenOptions options) {
        var connections = new JournalConnections(database, options, true);
        var context = connections.context();
        return connections.open(
                2,
                (session, others) -> new SharedLog(
                        new PostgresLog(connections, session, others.getFirst(), options),
                        new RegisterWriter(
                                new Reconnecting<>(others.getLast(), () -> connections.connect(session.lease())),
                                context),
                        context));
    }

    /** See {@link PostgresLog#connector}. */
    public Connector connector(Purpose purpose) {
        return log.connector(purpose);
    }

    public ConnectionBudget budget() {
        return log.budget();
    }

    @Override
    public long generation() {
        return context.generations().current();
    }

    @Override
    public CompletableFuture<Long> fence(int range, long token) {
        return log.fence(range, token);
    }

    /** Goes through {@link #commit}, because an entry without a claim belongs to a register. */
    @Override
    public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
        SharedCommitJournal.super.append(key, sequence, kind, payload, receipt);
    }

    @Override
    public void commit(Commit commit) {
        var entries = commit.entries();
        if (entries.size() == 1 && entries.getFirst().claim() == null) {
            writeRegister(entries.getFirst(), commit.receipt());
        } else if (entries.size() == 1 || entries.stream().allMatch(each -> each.claim() != null)) {
            log.commit(commit);
        } else {
            commit.receipt()
                    .failed(new JournalException("each of several entries that a node commits together must have a"
                            + " claim, so nothing was written for " + commit.keys()));
        }
    }

    private void writeRegister(CommitEntry entry, Receipt receipt) {
        var lost = log.lost(entry.key());
        if (lost == null) {
            registers.append(entry, receipt);
        } else {
            receipt.failed(lost); // so a node that can't write loses its shards
        }
    }

    @Override
    public CompletableFuture<Stored> readAsync(String key) {
        if (!registers.has(key)) {
            return log.readAsync(key);
        }
        var query = new StateQuery(key, context);
        registers.read(query);
        return query.result();
    }

    @Override
    public CompletableFuture<List<String>> keys(Set<Integer> ranges) {
        return log.keys(RangeFilter.of(ranges)).result();
    }

    @Override
    public CompletableFuture<Due> due(long nowMillis, long againMillis, int max) {
        return log.due(RangeFilter.NONE, nowMillis, againMillis, max);
    }

    @Override
    public CompletableFuture<Due> due(Set<Integer> ranges, long nowMillis, long againMillis, int max) {
        return log.due(RangeFilter.of(ranges), nowMillis, againMillis, max);
    }

    @Override
    public void close() {
        log.close();
        registers.close();
    }
}
