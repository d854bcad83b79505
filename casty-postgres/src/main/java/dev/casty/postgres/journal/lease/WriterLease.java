package dev.casty.postgres.journal.lease;

import dev.casty.journal.JournalException;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.journal.batch.BatchCounter;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A process's right to write, which is a row of the writer table. Row 0 is for a process that has the tables to itself,
 * and each node of a cluster has a row of its own. Heartbeats update the row, and a batch commits only while the row
 * has the session number of its connection. The holder must match too, because a restore lets session numbers repeat.
 *
 * <p>The lease also remembers what the database has confirmed, and compares that with the tables after each reconnect.
 * It is used by the writer thread and, while that has no connection, by the thread that reconnects.
 */
public final class WriterLease {
    private static final Logger LOG = LoggerFactory.getLogger(WriterLease.class);

    private static final long EXCLUSIVE = 0;
    static final String EXCLUSIVE_ROW = "id = 0";
    static final String NODE_ROWS = "id > 0 AND id < " + Instances.MIN_ID;

    /** Node ids are random, because a sequence would repeat them after a restore or after logical replication. */
    static final long MIN_NODE_ID = 1 << 24;

    private static final long MAX_NODE_ID = Instances.MIN_ID;

    private static final String ADD = "INSERT INTO {writer} (id) VALUES (?) ON CONFLICT DO NOTHING";
    private static final String LOCK =
            "SELECT holder IS NULL, coalesce(holder = ?, false), session FROM {writer} WHERE id = ? FOR UPDATE";

    /** Behind a pooler the backend is null, because it says nothing about whether this process is connected. */
    private static final String TAKE = """
        UPDATE {writer} SET holder = ?, name = ?, session = ?, seen_at = now(), backend = nullif(?, 0),
            backend_start = (SELECT backend_start FROM pg_stat_get_activity(pg_backend_pid()))
        WHERE id = ?
        """;

    private static final String HEARTBEAT = """
        WITH lease AS MATERIALIZED (
            UPDATE {writer} SET batch = batch + 1, seen_at = now()
            WHERE id = ? AND session = ? AND holder = ? RETURNING 1
        )
        UPDATE {writer} SET seen_at = now() WHERE id = ? AND batch = ? AND EXISTS (SELECT FROM lease)
        """;

    /** The share lock makes a process that is leaving wait, so that it finds the offer and frees the lease. */
    private static final String OFFER = """
        UPDATE {writer} l SET (holder, name, session, seen_at, backend, backend_start) =
            (heir.holder, split_part(heir.name, chr(10), 1), l.session + 1, now(), heir.backend, heir.backend_start)
        FROM (SELECT * FROM {writer} WHERE id = ? AND holder IS NOT NULL FOR SHARE) heir
        WHERE l.id = 0 AND l.holder = ? AND l.session = ?
        """;

    private final long id;
    private final Duration duration;

    /** Null if this process has the tables to itself. */
    private final @Nullable Generations generations;

    private final BatchCounter counter;
    private final UUID holder;
    private final String name = "process " + ProcessHandle.current().pid() + " on " + host();

    private volatile long session;
    private volatile long generation;
    private volatile long confirmedBatches;
    private volatile boolean isReleased;

    private record Row(boolean isFree, boolean isOwn, long session) {}

    /** The state of the lease when this process reconnects. */
    private sealed interface Standing {}

    private record Renewal(long session, long batches, long generation, boolean wasMissing) implements Standing {}

    /** The batch counter at the end of this process's tenure. */
    private record Eviction(long batches) implements Standing {}

    /** A new session, whose initial batches include none of another process. */
    record Reconnection(WriterSession session, boolean wasEvicted) {}

    private WriterLease(long id, UUID holder, Duration duration, @Nullable Generations generations) {
        this.id = id;
        this.holder = holder;
        this.duration = duration;
        this.generations = generations;
        counter = new BatchCounter(id);
    }

    /**
     * Returns a random UUID with the marks by which the upgrade scripts recognize a process that may keep running. The
     * UUID version 8 instead of 4 stands for table version 3, and the variant digit {@code c} instead of a standard one
     * for table version 4.
     */
    public static UUID newHolder() {
        var random = UUID.randomUUID();
        return new UUID(
                (random.getMostSignificantBits() & ~0xF000L) | 0x8000L,
                (random.getLeastSignificantBits() & ~(0xFL << 60)) | (0xCL << 60));
    }

    public UUID holder() {
        return holder;
    }

    String name() {
        return name;
    }

    Duration duration() {
        return duration;
    }

    public boolean isShared() {
        return id != EXCLUSIVE;
    }

    private static String host() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException _) {
            return "an unknown host";
        }
    }

    // ---- acquisition

    /** Acquires the tables for this process alone. Blocks until it is clear whether their last user is still alive. */
    public static WriterSession acquireExclusive(DatabaseConnection connection, Duration duration) throws SQLException {
        return acquireExclusive(connection, newHolder(), duration);
    }

    /** Acquires the exclusive lease for a holder from {@link #newHolder}. */
    public static WriterSession acquireExclusive(DatabaseConnection connection, UUID holder, Duration duration)
            throws SQLException {
        var everyone = new CompetingWriters(connection, "id >= 0");
        everyone.awaitAbsence(duration);
        var lease = new WriterLease(EXCLUSIVE, holder, duration, null);
        var session = lease.acquire(connection);
        if (session == null) {
            throw everyone.conflict();
        }
        // Each side takes its row before it checks the other's, so at least one of two racing processes backs off.
        var nodes = new CompetingWriters(connection, "id > 0");
        if (nodes.exist()) {
            lease.release(connection);
            throw nodes.conflict();
        }
        return session;
    }

    /** Acquires a lease for one node of a cluster. */
    public static WriterSession acquireShared(
            DatabaseConnection connection,
            UUID holder,
            Duration duration,
            Generations generations,
            List<String> classes)
            throws SQLException {
        long id;
        do {
            id = ThreadLocalRandom.current().nextLong(MIN_NODE_ID, MAX_NODE_ID);
        } while (connection.update(ADD, id) == 0);
        var lease = new WriterLease(id, holder, duration, generations);
        var session = lease.acquire(connection);
        if (session == null) {
            throw new JournalException("another process has taken the new row " + id + " of the writer table");
        }
        lease.requireNoExclusiveWriter(connection);
        Applications.record(connection, id, classes);
        return session;
    }

    private void requireNoExclusiveWriter(DatabaseConnection connection) throws SQLException {
        try {
            new CompetingWriters(connection, EXCLUSIVE_ROW).awaitAbsence(duration);
        } catch (JournalException e) {
            release(connection);
            throw e;
        }
    }

    private @Nullable WriterSession acquire(DatabaseConnection connection) throws SQLException {
        var renewal = connection.<Optional<Renewal>>inTransaction(() -> {
            var row = lock(connection);
            if (row == null || !row.isFree()) {
                return Optional.empty();
            }
            counter.reset(connection, 0);
            long next = take(connection, row.session());
            return Optional.of(new Renewal(next, 0, refresh(connection, Generations.NONE), false));
        });
        return renewal.isEmpty() ? null : adopt(connection, renewal.orElseThrow());
    }

    private @Nullable Row lock(DatabaseConnection connection) throws SQLException {
        var rows = connection.query(
                LOCK, row -> new Row(row.getBoolean(1), row.getBoolean(2), row.getLong(3)), holder, id);
        return rows.isEmpty() ? null : rows.getFirst();
    }

    private long take(DatabaseConnection connection, long storedSession) throws SQLException {
        long next = Math.max(storedSession, session) + 1;
        connection.update(TAKE, holder, name, next, connection.backend().pid(), id);
        return next;
    }

    private long refresh(DatabaseConnection connection, long lostGeneration) throws SQLException {
        return generations == null ? 0 : generations.refresh(connection, lostGeneration);
    }

    private WriterSession adopt(DatabaseConnection connection, Renewal renewal) throws SQLException {
        session = renewal.session();
        generation = renewal.generation();
        if (generations != null) {
            generations.bind(connection, renewal.generation());
        }
        return new WriterSession(connection, this, renewal.batches(), renewal.generation());
    }

    // ---- handover

    /** Returns the exclusive lease of a process that has yet to take it. */
    static WriterLease exclusive(UUID holder, Duration duration) {
        return new WriterLease(EXCLUSIVE, holder, duration, null);
    }

    /** Returns a session that can write whenever this process has the lease, given the batches that are known to be its own. */
    WriterSession sessionOn(DatabaseConnection connection, long batches) {
        return new WriterSession(connection, this, Math.max(batches, confirmedBatches), 0);
    }

    /**
     * Like {@link #renew}, but survives an eviction. The check and the renewal share one transaction, because an
     * eviction between two would be missed.
     *
     * @throws LeaseLostException if commits of this process were lost
     */
    Reconnection renewUnlessEvicted(DatabaseConnection connection, Instances instances) throws SQLException {
        var found = connection.<Standing>inTransaction(() -> {
            var row = lock(connection);
            var eviction = row == null ? null : findEviction(connection, row, instances);
            return eviction == null ? verifyAndTake(connection, row) : eviction;
        });
        return switch (found) {
            case Renewal renewal -> new Reconnection(adopt(connection, renewal), false);
            case Eviction eviction -> new Reconnection(sessionOn(connection, eviction.batches()), true);
        };
    }

    /**
     * A row that names this process proves nothing, because the next holder may have offered the lease back. The
     * recorded takeover tells that apart from a renewal whose response was lost, and excludes the batches of others.
     */
    private @Nullable Eviction findEviction(DatabaseConnection connection, Row row, Instances instances)
            throws SQLException {
        if (row.session() <= session) {
            return null;
        }
        var atTakeover = instances.batchesAtTakeover(connection);
        if (row.isOwn() && atTakeover.isEmpty()) {
            return null;
        }
        long batches = atTakeover.isPresent() ? atTakeover.getAsLong() : counter.read(connection);
        if (batches < confirmedBatches) {
            throw lostCommits(connection, batches);
        }
        return new Eviction(batches);
    }

    /** Returns whether the lease is free or was offered to this process. */
    boolean isOffered(DatabaseConnection connection) throws SQLException {
        return connection.queryLong("SELECT count(*) FROM {writer} WHERE id = 0 AND coalesce(holder = ?, true)", holder)
                == 1;
    }

    /**
     * Takes the lease if it {@link #isOffered}, and continues the batch counter of its last holder. Taking a free lease
     * counts as a batch, because a cluster may have come and gone, and its nodes have counters of their own.
     *
     * @throws LeaseLostException if commits of this process were lost, or a cluster has started meanwhile
     */
    boolean takeIfOffered(DatabaseConnection connection, Instances instances) throws SQLException {
        var renewal = connection.<Optional<Renewal>>inTransaction(() -> {
            var row = lock(connection);
            if (row == null || (!row.isFree() && !row.isOwn())) {
                return Optional.empty();
            }
            instances.heartbeat(connection, false, Set.of());
            long stored = counter.read(connection);
            long batches = Math.max(0, stored);
            if (batches < confirmedBatches) {
                throw lostCommits(connection, stored);
            }
            instances.recordTakeover(connection, batches);
            long next = row.isFree() ? batches + 1 : batches;
            if (next != stored) {
                counter.reset(connection, next);
            }
            return Optional.of(new Renewal(take(connection, row.session()), next, 0, false));
        });
        if (renewal.isEmpty()) {
            return false;
        }
        var nodes = new CompetingWriters(connection, NODE_ROWS);
        if (nodes.exist()) {
            var conflict = nodes.conflict();
            free(connection);
            throw new LeaseLostException(String.valueOf(conflict.getMessage()));
        }
        session = renewal.get().session();
        confirmedBatches = renewal.get().batches();
        return true;
    }

    /** Gives the lease to a row of {@link Instances}. If that has left, the lease stays offered to this process. */
    void offerTo(DatabaseConnection connection, long instance) throws SQLException {
        connection.update(OFFER, instance, holder, session);
    }

    /** Gives up the lease, but keeps the batch counter for the next holder. */
    void free(DatabaseConnection connection) throws SQLException {
        connection.update("UPDATE {writer} SET holder = NULL WHERE id = 0 AND holder = ?", holder);
    }

    // ---- renewal

    /**
     * Moves the lease to a new connection. When this returns, whatever the previous connection was doing has either
     * committed or can no longer commit.
     *
     * @throws LeaseLostException if another process has taken over, or if an exclusive writer's commits were lost
     */
    public WriterSession renew(DatabaseConnection connection) throws SQLException {
        var renewal = connection.inTransaction(() -> verifyAndTake(connection, lock(connection)));
        var renewed = adopt(connection, renewal);
        if (renewal.wasMissing()) {
            try {
                requireNoExclusiveWriter(connection);
            } catch (JournalException _) {
                throw takenOver(connection);
            }
        }
        return renewed;
    }

    private Renewal verifyAndTake(DatabaseConnection connection, @Nullable Row row) throws SQLException {
        if (row != null && !row.isOwn() && row.session() > session) {
            throw takenOver(connection);
        }
        long batches = counter.read(connection);
        if (row != null && row.isOwn() && row.session() >= session && batches >= confirmedBatches) {
            return new Renewal(take(connection, row.session()), batches, refresh(connection, Generations.NONE), false);
        }
        long remaining = row != null && row.isOwn() ? batches : BatchCounter.MISSING;
        if (generations == null) {
            throw lostCommits(connection, remaining);
        }
        LOG.error(
                "{}. All nodes will discard their actors' state and recover it from the database."
                        + " Reconcile the lost changes with external systems",
                describeLoss(connection, remaining));
        connection.update(ADD, id);
        counter.reset(connection, confirmedBatches);
        long next = take(connection, row == null ? 0 : row.session());
        return new Renewal(next, confirmedBatches, refresh(connection, generation), row == null);
    }

    private LeaseLostException lostCommits(DatabaseConnection connection, long batches) {
        return new LeaseLostException(describeLoss(connection, batches) + ". Actors in memory may be ahead of the"
                + " database, so the journal has stopped. Restart the process to continue from the stored state");
    }

    private String describeLoss(DatabaseConnection connection, long batches) {
        return "The journal " + connection.tables().describe() + " has lost commits: it has " + Math.max(0, batches)
                + " of the " + confirmedBatches + " batches that it confirmed to this process, probably after a"
                + " failover to a lagging standby or a restore";
    }

    private static LeaseLostException takenOver(DatabaseConnection connection) {
        return new LeaseLostException(
                "the journal " + connection.tables().describe() + " was taken over by another process, because this"
                        + " one had stopped sending heartbeats. It can no"
                        + " longer write: close the system");
    }

    // ---- use

    /** Returns the number of batches that the database has confirmed. */
    public long confirmedBatches() {
        return confirmedBatches;
    }

    public void confirm(long batches) {
        confirmedBatches = batches;
    }

    /**
     * Fails if a connection other than the writer's lacks commits of this process. A copy of the database has the same
     * identity as the original, and only this tells them apart. Any thread.
     */
    public void requireOwnCommits(DatabaseConnection connection) throws SQLException {
        long confirmed = confirmedBatches;
        if (counter.read(connection) < confirmed && !isReleased) {
            throw SqlErrorKind.otherDatabase(
                    "a new connection leads to tables that lack commits of this process. Unless the database was just"
                            + " restored, check that the URL or data source doesn't lead to a copy");
        }
    }

    /** Returns the parameters of {@link BatchCounter#ADVANCE} for the next batch. */
    List<Object> nextBatch() {
        return counter.advanceTo(confirmedBatches + 1, session, holder);
    }

    /** Shows that this process is alive. Returns false if the row or the counter has changed. */
    public boolean heartbeat(DatabaseConnection connection) throws SQLException {
        return connection.update(HEARTBEAT, id, session, holder, counter.id(confirmedBatches), confirmedBatches) == 1;
    }

    /**
     * Locks the row until the current transaction ends, or returns false if the lease was lost. Unlike a heartbeat,
     * this makes a process that starts meanwhile wait instead of fail.
     */
    public boolean hold(DatabaseConnection connection) throws SQLException {
        var row = lock(connection);
        return row != null && row.isOwn();
    }

    /** Gives up the lease, so that the next process doesn't have to wait. */
    void release(DatabaseConnection connection) throws SQLException {
        connection.inTransaction(() -> releaseInTransaction(connection));
    }

    /** Gives up the lease when the current transaction commits. Returns false if it has been taken over. */
    public boolean releaseInTransaction(DatabaseConnection connection) throws SQLException {
        isReleased = true;
        var sql = id == EXCLUSIVE
                ? "UPDATE {writer} SET holder = NULL WHERE id = ? AND holder = ?"
                : "DELETE FROM {writer} WHERE id = ? AND holder = ?";
        boolean isOwn = connection.update(sql, id, holder) == 1;
        if (isOwn) {
            counter.delete(connection);
        }
        if (isShared()) {
            Applications.remove(connection, id);
        }
        return isOwn;
    }
}
