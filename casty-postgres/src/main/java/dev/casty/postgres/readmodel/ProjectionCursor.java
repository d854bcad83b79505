package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.ConnectionPool;
import dev.casty.postgres.database.DatabaseCheck;
import dev.casty.postgres.database.Tables;
import dev.casty.postgres.readmodel.PartitionLocks.Partition;
import dev.casty.runtime.storage.readmodel.LockedPartitions;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.storage.readmodel.LogStore.Advance;
import dev.casty.runtime.storage.readmodel.LogStore.Handling;
import dev.casty.runtime.storage.readmodel.LogStore.Skip;
import dev.casty.runtime.storage.readmodel.ProjectionChecks;
import dev.casty.spi.Projector;
import dev.casty.stream.ProjectionTransactions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Advances a projection's positions in the transactions that apply its events. The lock on a position's row is the only
 * coordination: it admits one process at a time, and ends with that process's transaction.
 *
 * <p>Ids are assigned before the commit, so a gap may be an event that is still in flight. Its transaction has locked the
 * table before it took the id. Once all transactions that hold that lock now have ended, the remaining gaps below a visible
 * id are therefore permanent. Transactions that don't write the log are never waited for. A transaction with
 * a single snapshot can't see what it has waited for, so it leaves the events up to that id to a second transaction.
 */
final class ProjectionCursor implements LogStore.Cursor {
    private static final long MAX_GAP_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long GAP_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final String SERIALIZATION_FAILURE = "40001";

    /** Ends with an incomplete conflict clause. */
    static final String CREATE = """
        INSERT INTO {projection} (name, partitions, emitters, partition, position, target)
        SELECT ?, ?, ?::text[], generate_series(0, ? - 1), 0, (SELECT coalesce(max(id), 0) FROM {event})
        ON CONFLICT (name, partition)
        """;

    private static final String RESET = CREATE
            + "DO UPDATE SET (partitions, emitters, position, target, error) = (excluded.partitions,"
            + " excluded.emitters, 0, excluded.target, NULL)";
    private static final String HAS_WORK = "SELECT EXISTS (SELECT FROM {projection} WHERE " + PartitionLocks.OF_WORKER
            + "), EXISTS (SELECT FROM {projection} WHERE name = ?)";
    private static final String MOVE = "UPDATE {projection} SET position = greatest(position, ?), error = NULL"
            + " WHERE name = ? AND partition = ANY (?::int[])";
    private static final String WINDOW =
            "SELECT coalesce(max(id), 0), count(*) FROM (SELECT id FROM {event} WHERE id > ? AND id <= ?"
                    + " ORDER BY id LIMIT ?) page";
    private static final String EVENTS = PostgresEventLog.read(
            "id > ? AND id <= ? AND id > (?::bigint[])[hash % ? + 1] AND emitter_type = ANY (?::text[])", false, "");

    private static final String WRITERS = """
        SELECT virtualtransaction FROM pg_locks
        WHERE relation = to_regclass(?) AND mode = 'RowExclusiveLock' AND granted AND pid IS DISTINCT FROM pg_backend_pid()
            AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
        """;

    private final Projector projection;
    private final ProjectionTransactions transactions;
    private final ConnectionPool pool;
    private final Tables tables;
    private final DatabaseCheck database;

    private final PartitionLocks locks;

    /** The workers whose last attempt has found work, so that the next one needn't look first. */
    private final Set<Integer> busy = ConcurrentHashMap.newKeySet();

    /** Whether the last commit has reached the database. */
    private volatile boolean isCommitProven;

    /** Whether the handlers use SQL or a table whose behavior depends on the end of the transaction. */
    private volatile boolean needsOwnCommits;

    /** A transaction's statements, between the checks of the session. */
    private interface Body<T> {
        T run(ProjectionSession session, Connection connection) throws Exception;
    }

    /** Rolls back a batch whose events need a transaction each. */
    private static final class UnsafeBatch extends Exception {
        private static final long serialVersionUID = 1;
    }

    /** Rolls back a transaction whose partition another one has advanced since its snapshot. */
    private static final class Overtaken extends Exception {
        private static final long serialVersionUID = 1;
    }

    private record Window(long end, long count) {}

    /** The id up to which all gaps are permanent, once a transaction has waited for the log's writers. */
    private static final class Horizon {
        private long id = Long.MAX_VALUE;

        boolean isKnown() {
            return id < Long.MAX_VALUE;
        }
    }

    ProjectionCursor(
            Projector projection,
            ProjectionTransactions transactions,
            ConnectionPool pool,
            Tables tables,
            DatabaseCheck database) {
        this.projection = projection;
        this.transactions = transactions;
        this.pool = pool;
        this.tables = tables;
        this.database = database;
        locks = new PartitionLocks(projection);
        if (projection.batchSize() > 1) {
            TransactionScopedSql.findIn(projection.projectionClass()).ifPresent(this::stopBatching);
        }
    }

    @Override
    public Advance advance(int worker, int limit, LogStore.Handler handler) throws Exception {
        var omissions = new ArrayList<Handling.Unrecorded>();
        var outcome = advanceOnce(worker, limit, (partitions, event, connection) -> {
            var handling = handler.handle(partitions, event, connection);
            if (handling instanceof Handling.Unrecorded omission) {
                omissions.add(omission);
            }
            return handling;
        });
        for (var each : omissions) {
            record(HandledEvents.ADD_IGNORED, each.ignoredComponent());
            record(HandledEvents.ADD_PASSED, each.passedEvent());
        }
        return outcome;
    }

    private Advance advanceOnce(int worker, int limit, LogStore.Handler handler) throws Exception {
        if (!busy.remove(worker) && !hasWork(worker)) {
            return Advance.IDLE;
        }
        Advance outcome;
        try {
            var horizon = new Horizon();
            var own = advanceIfKeyIsKnown(worker, limit, horizon, handler);
            if (horizon.isKnown()) {
                own = advanceIfKeyIsKnown(worker, limit, horizon, handler);
            }
            outcome = own.isPresent()
                    ? own.get()
                    : advanceIfKeyIsKnown(LogStore.ALL_PARTITIONS, limit, horizon, handler)
                            .orElseThrow();
        } catch (UnsafeBatch rolledBack) {
            outcome = Advance.CUT_SHORT;
        } catch (Overtaken rolledBack) {
            outcome = Advance.LOCKED;
        }
        if (outcome == Advance.MOVED || outcome == Advance.CUT_SHORT) {
            busy.add(worker);
        }
        return outcome;
    }

    /** Returns nothing if the partition key has changed, which only a transaction on all partitions can settle. */
    private Optional<Advance> advanceIfKeyIsKnown(int worker, int limit, Horizon horizon, LogStore.Handler handler)
            throws Exception {
        return inTransaction(worker != LogStore.ALL_PARTITIONS, (session, connection) -> {
            var locked = lock(session, worker);
            if (locked == null) {
                return Optional.of(Advance.LOCKED);
            }
            return worker == LogStore.ALL_PARTITIONS || locks.hasOwnKey(locked.partitions())
                    ? Optional.of(advance(session, connection, locked, limit, horizon, handler))
                    : Optional.empty();
        });
    }

    private PartitionLocks.@Nullable Locked lock(ProjectionSession session, int worker) throws SQLException, Overtaken {
        try {
            return locks.lock(session, worker);
        } catch (SQLException e) {
            if (SERIALIZATION_FAILURE.equals(e.getSQLState())) {
                throw new Overtaken();
            }
            throw e;
        }
    }

    /** A framework's commit may miss the connection, so the first one is tried before any handler has run. */
    private <T> T inTransaction(boolean isParallel, Body<T> body) throws Exception {
        if (!isCommitProven && !(transactions instanceof OwnTransactions)) {
            commit(false, (session, connection) -> true);
        }
        return commit(isParallel, body);
    }

    private <T> T commit(boolean isParallel, Body<T> body) throws Exception {
        var result = new AtomicReference<T>();
        var id = new AtomicLong();
        transactions.run(connection -> {
            var session = new ProjectionSession(connection, tables, database, projection.name(), isParallel);
            result.set(body.run(session, connection));
            session.end();
            if (!(transactions instanceof OwnTransactions)) {
                id.set(session.transactionId());
            }
        });
        if (id.get() != 0) {
            requireCommitted(id.get());
        }
        return Objects.requireNonNull(result.get(), "the transaction's work has not run");
    }

    private void requireCommitted(long transaction) {
        isCommitProven = pool.run(
                "checking the commit of a projection",
                connection -> connection.queryLong("SELECT (txid_status(?) = 'committed')::integer", transaction) == 1);
        if (!isCommitProven) {
            throw new IllegalStateException("the transaction manager of the projection " + projection.name()
                    + " has reported a commit, but the connection's transaction was not committed. The manager must"
                    + " belong to the primary data source, and no commit callback may swallow an SQL error");
        }
    }

    private boolean hasWork(int worker) {
        var scope = locks.parameters(worker);
        var found = pool.run(
                "polling the event log",
                connection -> connection.queryOne(
                        HAS_WORK,
                        row -> List.of(row.getBoolean(1), row.getBoolean(2)),
                        scope[0],
                        scope[1],
                        scope[2],
                        projection.name()));
        if (!found.getLast()) {
            throw new IllegalStateException("the projection " + projection.name()
                    + " has no position, because it was removed or an older database was restored. Rebuild it");
        }
        return found.getFirst();
    }

    private Advance advance(
            ProjectionSession session,
            Connection connection,
            PartitionLocks.Locked locked,
            int limit,
            Horizon horizon,
            LogStore.Handler handler)
            throws Exception {
        var partitions = locked.partitions();
        int windowSize = limit * partitions.count() / partitions.positions().size();
        var window = session.queryOne(
                WINDOW, row -> new Window(row.getLong(1), row.getLong(2)), partitions.start(), horizon.id, windowSize);
        if (window.count() == 0) {
            return Advance.IDLE;
        } else if (window.end() - partitions.start() > window.count() && !horizon.isKnown()) {
            if (!awaitWriters(session)) {
                return Advance.UNCOMMITTED_EVENT;
            } else if (session.isParallel()) {
                horizon.id = window.end();
                return Advance.IDLE;
            }
        }
        var events = read(session, locked, window, windowSize);
        boolean mayHaveMore = events.size() == windowSize
                || events.stream().mapToLong(LogRecord::bytes).sum() >= LogStore.MAX_READ_BYTES;
        long end = mayHaveMore ? events.getLast().id() : window.end();
        int applied = 0;
        var outcome = Advance.MOVED;
        for (var each : events) {
            var handling = handler.handle(partitions, each, () -> connection);
            if (handling instanceof Handling.Postponed || handling instanceof Handling.Unrecorded) {
                outcome = handling instanceof Handling.Postponed ? Advance.POSTPONED : Advance.MOVED;
                end = each.id() - 1;
                break;
            } else if (handling instanceof Handling.Applied) {
                applied++;
                session.requireOpen();
                outcome = transactions.endEvent() && !needsOwnCommits ? Advance.MOVED : Advance.CUT_SHORT;
                if (outcome == Advance.CUT_SHORT || applied == limit) {
                    end = each.id();
                    break;
                }
            }
        }
        if (applied > 0 && session.isParallel()) {
            requireNoLocks(session);
        }
        if (applied > 1) {
            requireIndependentOfCommit(session);
        }
        session.update(MOVE, end, projection.name(), numbers(partitions));
        return outcome;
    }

    /**
     * Runs between two transactions. Within one, parallel partitions would conflict on the row, and waiting for a second
     * connection would deadlock once the partitions hold all of a pool's.
     */
    private void record(String insert, @Nullable String omission) {
        if (omission != null) {
            pool.run(
                    "recording what a projection has ignored",
                    connection -> connection.update(insert, projection.name(), new String[] {omission}));
        }
    }

    /** With a partition key, it returns the events of all partitions, because only the handler can decode the key. */
    private static List<LogRecord> read(
            ProjectionSession session, PartitionLocks.Locked locked, Window window, int limit) throws SQLException {
        var partitions = locked.partitions();
        return session.query(
                EVENTS,
                PostgresEventLog::record,
                partitions.start(),
                window.end(),
                IntStream.range(0, partitions.count())
                        .mapToLong(each -> partitions.key().isEmpty() ? partitions.position(each) : 0)
                        .toArray(),
                partitions.count(),
                locked.emitters().toArray(String[]::new),
                limit);
    }

    private static int[] numbers(LockedPartitions partitions) {
        return partitions.positions().keySet().stream()
                .mapToInt(Integer::intValue)
                .toArray();
    }

    /**
     * A handler that takes a lock expects to read what the previous holder has committed, which a single snapshot hides. A
     * foreign key's row lock looks the same, so row locks don't count if a declared key keeps the partitions' rows apart.
     */
    private void requireNoLocks(ProjectionSession session) throws SQLException {
        if (session.hasLocks(projection.partitionBy().isEmpty())) {
            throw new SQLException(
                    "a handler takes a lock, or writes a foreign key while partitionBy is not set",
                    SERIALIZATION_FAILURE);
        }
    }

    private void requireIndependentOfCommit(ProjectionSession session) throws SQLException, UnsafeBatch {
        var table = session.commitDependentTable();
        if (table.isPresent()) {
            stopBatching("its table " + table.get());
            throw new UnsafeBatch();
        }
    }

    private void stopBatching(String reason) {
        needsOwnCommits = true;
        LoggerFactory.getLogger(projection.projectionClass())
                .info("The projection {} commits each event separately, because {}", projection.name(), reason);
    }

    /** Returns false if a transaction that is writing the log now doesn't end soon. */
    private boolean awaitWriters(ProjectionSession session) throws SQLException {
        var writers = new HashSet<>(writers(session));
        long deadline = System.nanoTime() + MAX_GAP_WAIT_NANOS;
        while (!writers.isEmpty() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(GAP_POLL_NANOS);
            writers.retainAll(writers(session));
        }
        return writers.isEmpty();
    }

    private List<String> writers(ProjectionSession session) throws SQLException {
        return session.queryStrings(WRITERS, tables.name("event"));
    }

    @Override
    public Skip skip(LockedPartitions partitions, long id) {
        return pool.run(
                "skipping an event",
                connection -> connection.inTransaction(() -> {
                    var rows = connection.query(
                            PartitionLocks.LOCK_LISTED, Partition::read, projection.name(), numbers(partitions));
                    var positions = rows.stream().collect(Collectors.toMap(Partition::number, Partition::position));
                    if (!rows.stream()
                            .allMatch(each -> each.count() == partitions.count()
                                    && each.key().equals(partitions.key()))) {
                        return Skip.OUTDATED;
                    } else if (rows.size() < partitions.positions().size()) {
                        return Skip.LOCKED;
                    } else if (!partitions.isStillBefore(id, each -> positions.getOrDefault(each, 0L))) {
                        return Skip.OUTDATED;
                    }
                    ProjectionChecks.requireEmitters(projection, rows.getFirst().emitters());
                    connection.update(MOVE, id, projection.name(), numbers(partitions));
                    return Skip.DONE;
                }));
    }

    @Override
    public void reportFailure(int worker, String error) {
        var scope = locks.parameters(worker);
        pool.run(
                "storing the error of a projection",
                connection -> connection.update(
                        "UPDATE {projection} SET error = ? WHERE (name, partition) IN (SELECT name, partition FROM"
                                + " {projection} WHERE "
                                + PartitionLocks.OF_WORKER + " FOR UPDATE SKIP LOCKED)",
                        error.replace('\0', '?'),
                        scope[0],
                        scope[1],
                        scope[2]));
    }

    @Override
    public void rebuild(boolean acceptsPurged, LogStore.Reset reset) throws Exception {
        var emitters = projection.emitters().toArray(String[]::new);
        inTransaction(false, (session, connection) -> {
            var purged = session.queryStrings(PostgresEventLog.LOCK_AND_FIND_PURGED, (Object) emitters);
            ProjectionChecks.requireComplete(projection, acceptsPurged ? List.of() : purged);
            session.update("SELECT FROM {projection} WHERE name = ? ORDER BY partition FOR UPDATE", projection.name());
            reset.run(() -> connection);
            session.requireOpen();
            session.update(
                    "DELETE FROM {projection} WHERE name = ? AND partition >= ?",
                    projection.name(),
                    projection.partitions());
            session.update(RESET, projection.name(), projection.partitions(), emitters, projection.partitions());
            session.update(HandledEvents.CLEAR, projection.name());
            session.update(HandledEvents.ADD, projection.name(), HandledEvents.of(projection));
            return true;
        });
    }

    @Override
    public void close() {
        if (transactions instanceof OwnTransactions own) {
            own.close();
        }
    }
}
