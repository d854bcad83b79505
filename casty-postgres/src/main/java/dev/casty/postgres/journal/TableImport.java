package dev.casty.postgres.journal;

import dev.casty.journal.Claim;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.postgres.database.Database;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.journal.batch.BatchStatement;
import dev.casty.postgres.journal.batch.CommitBatch;
import dev.casty.postgres.journal.batch.EntryRun;
import dev.casty.postgres.journal.batch.PendingCommit;
import dev.casty.postgres.journal.batch.RunColumns;
import dev.casty.postgres.journal.batch.RunSql;
import dev.casty.postgres.journal.lease.WriterLease;
import dev.casty.postgres.journal.lease.WriterSession;
import dev.casty.postgres.journal.request.RequestColumns;
import dev.casty.postgres.migration.Migrator;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitEntry;
import dev.casty.runtime.storage.commit.EntryContent;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import dev.casty.runtime.storage.readmodel.Attachments;
import dev.casty.runtime.storage.request.RequestRow;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Imports actor states into the tables in one transaction, so that an interrupted copy leaves nothing behind. The
 * transaction locks the writer lease: a system that starts meanwhile waits, and fails to start if the copy takes too
 * long. Not thread-safe.
 */
public final class TableImport implements AutoCloseable {
    private static final int MAX_RUNS = 1_000;
    private static final long MAX_BYTES = 4 << 20;
    private static final String DUPLICATE = "23505";

    private static final String CREATED = "WITH created AS MATERIALIZED (SELECT * FROM " + BatchStatement.RUNS + ")";

    private final DatabaseConnection connection;
    private final WriterSession session;
    private final List<EntryRun> pending = new ArrayList<>();
    private final List<RequestRow> requests = new ArrayList<>();
    private long pendingBytes;
    private boolean isFinished;

    private TableImport(DatabaseConnection connection, WriterSession session) {
        this.connection = connection;
        this.session = session;
    }

    static TableImport begin(Database database, Duration lease) {
        try {
            return database.connect(Purposes.IMPORT, opening -> new Migrator(opening, true).requireTables())
                    .setUp(connection -> begin(connection, lease));
        } catch (SQLException e) {
            throw new JournalException(
                    "the tables " + database.describe() + " can't be filled: " + SqlErrorKind.describe(e), e);
        }
    }

    private static TableImport begin(DatabaseConnection connection, Duration lease) throws SQLException {
        var session = WriterLease.acquireExclusive(connection, lease);
        connection.beginUnlimited("ISOLATION LEVEL READ COMMITTED");
        if (!session.lease().hold(connection)) {
            throw new JournalException("another process opened the tables at the same time. Try again");
        }
        connection.update("DELETE FROM {actor} WHERE deleted_at IS NOT NULL");
        return new TableImport(connection, session);
    }

    /**
     * Adds a state.
     *
     * @param range the range of the key, or -1 if it has none
     * @throws JournalException if the key already has a state, or the database refuses it
     */
    public void put(String key, int range, List<Entry> entries) {
        var run = run(key, range, entries);
        pending.add(run);
        pendingBytes += run.bytes();
        if (pending.size() == MAX_RUNS || pendingBytes >= MAX_BYTES) {
            flush();
        }
    }

    /**
     * Adds the row of a request.
     *
     * @throws JournalException if the database refuses the row
     */
    public void put(RequestRow row) {
        requests.add(row);
        pendingBytes += row.bytes();
        if (pendingBytes >= MAX_BYTES) {
            flush();
        }
    }

    private static EntryRun run(String key, int range, List<Entry> entries) {
        var refusal = new AtomicReference<@Nullable JournalException>();
        // The entry is durable only when the transaction commits.
        var receipt = CallbackReceipt.ifFailed(cause -> refusal.compareAndSet(null, cause));
        var claim = range < 0 ? null : new Claim(range, 0);
        var appended = new ArrayList<PendingCommit>();
        for (var each : entries) {
            var content = new EntryContent.Sealed(each.payload(), null, Attachments.NONE);
            appended.add(new PendingCommit(
                    Commit.of(new CommitEntry(claim, key, appended.size() + 1, each.kind(), content), receipt)));
        }
        var runs = new CommitBatch(appended).runs();
        appended.forEach(PendingCommit::complete);
        var cause = refusal.get();
        if (cause != null) {
            throw cause;
        }
        return runs.getFirst();
    }

    private void flush() {
        try {
            if (!pending.isEmpty()) {
                write();
            }
            if (!requests.isEmpty()) {
                connection.update(
                        RequestColumns.INSERT,
                        RequestColumns.parameters(requests).toArray());
            }
        } catch (SQLException e) {
            throw DUPLICATE.equals(e.getSQLState())
                    ? new JournalException(
                            "two actors have the same key: "
                                    + String.valueOf(e.getMessage()).replaceAll("(?s).*Detail: ", ""),
                            e)
                    : new JournalException("the database rejected the states: " + SqlErrorKind.describe(e), e);
        }
        pending.clear();
        requests.clear();
        pendingBytes = 0;
    }

    private void write() throws SQLException {
        var columns = new RunColumns(pending);
        var statement = CREATED + RunSql.create() + "SELECT count(*) FROM created_actor";
        connection.queryLong(statement, columns.parameters().toArray());
        columns.writeRemainingPieces(connection);
    }

    /** Returns a view of the states added so far. */
    public TableSnapshot written() {
        flush();
        return TableSnapshot.within(connection);
    }

    /** Commits the states and releases the lease atomically, so that a waiting system never sees a live competitor. */
    public void commit() {
        flush();
        isFinished = true;
        try {
            session.lease().releaseInTransaction(connection);
            connection.commit();
            connection.close();
        } catch (SQLException e) {
            connection.abandon();
            throw new JournalException(
                    "it is unknown whether the database has committed the copy: " + SqlErrorKind.describe(e)
                            + ". Check the tables, and try again if they are empty",
                    e);
        }
    }

    /** Rolls back, unless {@link #commit} was called. */
    @Override
    public void close() {
        if (!isFinished) {
            isFinished = true;
            try {
                connection.rollback();
                session.releaseLease();
                connection.close();
            } catch (SQLException _) {
                connection.abandon();
            }
        }
    }
}
