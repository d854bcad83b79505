package dev.casty.postgres.journal;

import dev.casty.journal.Due;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalFullException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.QueryableStates;
import dev.casty.journal.WakeTime;
import dev.casty.postgres.database.ConnectionPool;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Reconnecting;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.database.Tables;
import dev.casty.postgres.database.ViewTable;
import dev.casty.postgres.journal.batch.BatchWrite;
import dev.casty.postgres.journal.batch.CommitBatch;
import dev.casty.postgres.journal.batch.EntryRun;
import dev.casty.postgres.journal.batch.NullStateLog;
import dev.casty.postgres.journal.lease.EntryCounts;
import dev.casty.postgres.journal.lease.Handover;
import dev.casty.postgres.journal.lease.LeaseLostException;
import dev.casty.postgres.journal.lease.WriterLease;
import dev.casty.postgres.journal.lease.WriterSession;
import dev.casty.postgres.journal.query.DueQuery;
import dev.casty.postgres.journal.query.LoadBatch;
import dev.casty.postgres.journal.query.Query;
import dev.casty.postgres.journal.request.RequestColumns;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits batches one at a time, each at most once. For the writer thread, except where noted.
 *
 * <p>If the connection breaks before the database responds, the batch is in doubt. The next session's
 * {@code BatchCounter} resolves that, and the batch is acknowledged or written again. If there is no session within the
 * timeout, the batch fails with an unknown outcome, and its keys can't be read until the doubt is resolved. Should such
 * a batch turn out to be committed, its keys skip a sequence number, so that the entries queued behind it are refused.
 */
final class Committer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Committer.class);

    private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Reconnecting<WriterSession> sessions;
    private final WriterLease lease;
    private final @Nullable Handover handover;
    private final WriterHealth health;
    private final long timeoutNanos;
    private final Tables tables;
    private final QueryableStates states;
    private final Collection<ViewTable> views;
    private final NullStateLog nullStates = new NullStateLog();

    /** The last session that has resolved the outcome of its predecessors. */
    private WriterSession resolved;

    private @Nullable InDoubt inDoubt;

    /** When the current outage began; 0 if there is none. */
    private long outageSince;

    /** Whether a batch has found the disk full since the last heartbeat. */
    private boolean wasFull;

    private long lastStateWarning;
    private volatile @Nullable JournalException terminalFailure;
    private volatile boolean isAvailable = true;

    /** A batch without a response, and whether its receipts have already failed. */
    private record InDoubt(List<EntryRun> runs, boolean hasFailed) {}

    Committer(
            WriterSession first,
            Reconnecting<WriterSession> sessions,
            @Nullable Handover handover,
            WriterHealth health,
            Duration timeout,
            QueryableStates states,
            Collection<ViewTable> views) {
        this.handover = handover;
        this.views = views;
        this.states = states;
        this.sessions = sessions;
        this.health = health;
        resolved = first;
        lease = first.lease();
        tables = first.connection().tables();
        timeoutNanos = timeout.toNanos();
    }

    /** Returns whether the last operation reached the database and no failed batch is in doubt. Any thread. */
    boolean isAvailable() {
        return isAvailable;
    }

    /** Returns why the journal will never write again, or null if it still can. Any thread. */
    @Nullable
    JournalException terminalFailure() {
        return terminalFailure;
    }

    /** Returns whether a batch that is in doubt may still change the result of this query. */
    boolean isInDoubt(Query<?> query) {
        return inDoubt != null && inDoubt.runs().stream().anyMatch(query::dependsOn);
    }

    /** Polls on the writer's connection, in order with the batches and while this process has the lease. */
    Due poll(DueQuery query) throws SQLException {
        long deadline = deadline(System.nanoTime());
        return onConnection(connection -> {
            if (handover != null && !handover.polls(connection)) {
                return new Due(List.of(), WakeTime.NEVER); // each tenure begins with a poll
            }
            requireLease(connection, deadline);
            return query.execute(connection, handover == null ? null : handover.duties());
        });
    }

    private void requireLease(DatabaseConnection connection, long deadline) throws SQLException {
        if (handover != null) {
            handover.require(connection, deadline);
        }
    }

    private <T> T onConnection(ConnectionPool.Use<T> work) throws SQLException {
        if (terminalFailure != null) {
            throw terminalFailure;
        }
        long startNanos = System.nanoTime();
        try {
            var session = sessions.get(deadline(startNanos));
            resolve(session);
            return work.run(session.connection());
        } catch (SQLException e) {
            if (SqlErrorKind.of(e) == SqlErrorKind.UNAVAILABLE) {
                beginOutage(e, startNanos);
            }
            throw e;
        } catch (LeaseLostException e) {
            failPermanently(e);
            throw e;
        }
    }

    /** Returns the time between two calls of {@link #heartbeat}, which is shorter while instances overlap. */
    long heartbeatNanos(long usualNanos) {
        return handover == null || terminalFailure != null ? usualNanos : handover.pauseNanos();
    }

    /** Renews the lease, and reconnects if necessary. Failures are reported through the health check. */
    void heartbeat(EntryCounts entries) {
        try {
            if (!onConnection(connection ->
                    handover == null ? lease.heartbeat(connection) : handover.tick(connection, false, entries))) {
                beginOutage(leaseChanged(), System.nanoTime());
                return;
            }
            endOutage();
            if (!wasFull) {
                health.recovered();
            }
            wasFull = false;
        } catch (SQLException e) {
            health.reportProblem(SqlErrorKind.of(e) == SqlErrorKind.FULL ? describeFullDisk(e) : describeOutage(e));
        } catch (LeaseLostException _) {
            // This is the terminal failure now.
        } catch (RuntimeException | Error e) {

            beginOutage(SqlErrorKind.unexpected(e), System.nanoTime());
        }
    }

    /** Writes the commits that can be written, and marks the others as refused. */
    void write(CommitBatch batch, LoadBatch loads) {
        batch.runs().forEach(nullStates::check);
        commit(batch, loads);
    }

    private void commit(CommitBatch batch, LoadBatch loads) {
        long startNanos = System.nanoTime();
        boolean isDone = false;
        while (!isDone && !batch.runs().isEmpty()) {
            if (terminalFailure != null) {
                batch.refuse(terminalFailure);
                return;
            }
            try {
                isDone = attempt(batch, loads, deadline(startNanos));
                endOutage();
                wasFull = false;
                health.recovered();
            } catch (SQLException e) {
                isDone = !shouldRetry(e, batch, startNanos);
            } catch (LeaseLostException e) {
                failPermanently(e);
            } catch (RuntimeException | Error e) {
                markFailed();
                beginOutage(SqlErrorKind.unexpected(e), startNanos);
                throw e;
            }
        }
    }

    private void write(CommitBatch batch) {
        commit(batch, new LoadBatch(List.of()));
    }

    private long deadline(long startNanos) {
        return (outageSince == 0 ? startNanos : outageSince) + timeoutNanos;
    }

    /** Returns true if the batch has been written, and false if some of its commits have been refused instead. */
    private boolean attempt(CommitBatch batch, LoadBatch loads, long deadline) throws SQLException {
        var session = sessions.get(deadline);
        if (resolve(session)) {
            return true;
        }
        requireLease(session.connection(), deadline);
        for (var each : batch.runs()) {
            each.refuseIfOutdated();
            each.requireGeneration(session.generation());
        }
        var runs = batch.runs();
        if (runs.isEmpty()) {
            return false;
        }
        var outcome = send(session, runs, loads);
        if (outcome.written()) {
            lease.confirm(lease.confirmedBatches() + 1);
            return true;
        } else if ((outcome.outOfSequence().isEmpty() && outcome.superseded().isEmpty()) || !session.heartbeat()) {
            // Lost commits also make entries look misplaced, so the counter is checked before any is refused.
            throw leaseChanged();
        }
        outcome.outOfSequence().forEach(each -> each.refuseAsOutOfSequence(handover != null));
        outcome.superseded().forEach(EntryRun::refuseAsSuperseded);
        return false;
    }

    private BatchWrite.Outcome send(WriterSession session, List<EntryRun> runs, LoadBatch loads) throws SQLException {
        inDoubt = new InDoubt(runs, false);
        try {
            var outcome = session.write(runs, states, views, loads);
            inDoubt = null;
            return outcome;
        } catch (SQLException e) {
            if (SqlErrorKind.of(e) != SqlErrorKind.UNAVAILABLE) {
                inDoubt = null;
            }
            throw e;
        }
    }

    /** The next session finds out whether another process has taken over or commits were lost. */
    private static SQLException leaseChanged() {
        return new SQLException("the lease of this process was changed or restored", "08003");
    }

    /** Resolves the batch in doubt if the session is new. Returns true if that batch can now be acknowledged. */
    private boolean resolve(WriterSession session) throws SQLException {
        if (session == resolved) {
            return false;
        }
        var batch = session.initialBatches() > lease.confirmedBatches() ? inDoubt : null;
        if (batch != null && batch.hasFailed()) {
            session.skip(batch.runs());
        }
        lease.confirm(session.initialBatches());
        resolved = session;
        inDoubt = null;
        return batch != null && !batch.hasFailed();
    }

    /** If this returns false, each commit has been written or refused. */
    private boolean shouldRetry(SQLException error, CommitBatch batch, long startNanos) {
        var kind = SqlErrorKind.of(error);
        // Without a usable session, an error says nothing about these runs.
        if (kind == SqlErrorKind.UNAVAILABLE || inDoubt != null || !sessions.isConnected()) {
            beginOutage(error, startNanos);
            if (System.nanoTime() - deadline(startNanos) < 0) {
                return true;
            }
            markFailed();
            batch.refuse(new JournalUnavailableException(describeOutage(error), error));
        } else if (kind == SqlErrorKind.FULL) {
            wasFull = true;
            health.reportProblem(describeFullDisk(error));
            batch.refuse(new JournalFullException(describeFullDisk(error), error));
        } else {
            isolate(batch, error);
        }
        return false;
    }

    /** Bisects a refused batch, so that only the commit that causes the error fails, with those that depend on it. */
    private void isolate(CommitBatch batch, SQLException error) {
        var runs = batch.runs();
        var halves = batch.halves();
        if (!halves.isEmpty()) {
            halves.forEach(this::write);
        } else if (!RequestColumns.isDuplicate(error, tables) && reduceQueryableState(runs, error)) {
            write(batch);
        } else {
            var text = "the database refused an entry of "
                    + runs.stream().map(EntryRun::key).collect(Collectors.joining(" or ")) + ": ";
            batch.refuse(new JournalException(text + SqlErrorKind.describe(error), error));
        }
    }

    /** Returns false if none of the runs has a queryable state left. */
    private boolean reduceQueryableState(List<EntryRun> runs, SQLException error) {
        for (var each : runs) {
            if (each.reduceQueryableState()) {
                warnOfState(each.key(), error);
                return true;
            }
        }
        return false;
    }

    private void warnOfState(String key, SQLException error) {
        long now = System.nanoTime();
        if (lastStateWarning == 0 || now - lastStateWarning > WARNING_INTERVAL_NANOS) {
            lastStateWarning = now;
            LOG.warn(
                    "The database refused the @Queryable state of {}, so its state column is null or its row is"
                            + " missing: {}. The actor is not affected. Further refusals will not be logged for a minute."
                            + " Fix the cause, then call refreshStates()",
                    key,
                    SqlErrorKind.describe(error));
        }
    }

    private void beginOutage(SQLException error, long startNanos) {
        isAvailable = false;
        sessions.drop(error);
        if (outageSince == 0) {
            outageSince = startNanos;
        }
        health.reportProblem(describeOutage(error));
    }

    private void endOutage() {
        outageSince = 0;
        isAvailable = true;
        sessions.succeeded();
    }

    private void failPermanently(LeaseLostException cause) {
        terminalFailure = cause;
        if (handover != null) {
            handover.tenure().close();
        }
        isAvailable = false;
        health.reportFatal(String.valueOf(cause.getMessage()));
    }

    private String describeOutage(SQLException error) {
        return "the tables " + tables.describe() + " can't be written: " + SqlErrorKind.describe(error)
                + WriterHealth.outlook(error);
    }

    private String describeFullDisk(SQLException error) {
        return "the disk of the tables " + tables.describe() + " is full: " + SqlErrorKind.describe(error)
                + ". Entries are refused until space is freed";
    }

    private void markFailed() {
        if (inDoubt != null) {
            inDoubt = new InDoubt(inDoubt.runs(), true);
        }
    }

    /** Releases the lease, if there is a connection. */
    @Override
    public void close() {
        try {
            if (terminalFailure == null && sessions.isConnected()) {
                var session = sessions.get(System.nanoTime());
                if (handover == null) {
                    session.releaseLease();
                } else {
                    handover.leave(session.connection());
                }
            }
        } catch (SQLException e) {
            // The lease expires instead.
            sessions.drop(e);
        }
        sessions.close();
    }
}
