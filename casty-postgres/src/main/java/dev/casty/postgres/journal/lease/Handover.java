package dev.casty.postgres.journal.lease;

import dev.casty.Health;
import dev.casty.journal.JournalException;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.RetryDelays;
import dev.casty.postgres.journal.lease.Instances.Instance;
import dev.casty.runtime.storage.tenure.Tenure;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Passes the exclusive {@link WriterLease} between the instances of an application while they overlap.
 *
 * <p>A platform sends requests to both instances for a while, and neither knows when that ends. A single handover would
 * therefore strand the requests of one side. Instead, the lease goes to whichever process has a request, or background
 * work that its {@link Duties} include: that process asks in
 * its row of {@link Instances}, and the holder lets its running turns end and writes the asker into the lease. If the
 * holder exits or dies, any instance takes over without being asked. The batch counter continues across holders, so
 * it shows both lost commits and whether another process has written.
 *
 * <p>Used by the writer thread and, while that has no connection, by the thread that reconnects.
 */
public final class Handover {
    /** The time between two ticks while the lease is moving, after it has stayed for {@link #QUIET_NANOS}, and without other instances. */
    private static final long POLL_MILLIS = 10;

    private static final long QUIET_POLL_MILLIS = 100;
    private static final long LONE_POLL_MILLIS = 250;
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The holder's lease ends this fraction early, because another host's clock may run faster. */
    private static final int DRIFT = 50;

    private static final long DRAIN_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Gives the actors that have asked for the lease time to use it. */
    private static final long MIN_TENURE_NANOS = TimeUnit.MILLISECONDS.toNanos(60);

    /** A process that is slow, as it is after its start, gets up to this long for that. */
    private static final long MAX_RESUMPTION_NANOS = TimeUnit.MILLISECONDS.toNanos(600);

    /** A turn that takes longer is announced to the next holder, which then leaves that actor alone. */
    private static final long MAX_TURN_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final WriterLease lease;
    private final Instances instances;
    private final Roster roster;
    private final Tenure tenure = new Tenure();
    private final CompetingWriters.Watch holderWatch = new CompetingWriters.Watch();
    private final long heartbeatNanos;
    private Runnable onInherited = () -> {};

    private Phase phase = Phase.WAITING;
    private long phaseSince = System.nanoTime();
    private long lastHeartbeat = System.nanoTime();

    /** When this process last began to change the row of the lease. */
    private long renewedAt;

    private boolean isAsking;

    /** Whether another process has written since the last tenure. */
    private boolean mustRevalidate;

    private Set<Integer> busy = Set.of();
    /** The actors whose turn outlasted the last tenure. */
    private Set<Integer> overrunning = Set.of();

    /** The overrunning actors begin no turn while another instance asks, so that it gets its share. */
    private Set<Integer> resting = Set.of();

    private @Nullable Drain drain;
    private long heir;
    private long batchesAtEviction;

    /** The state when a yielding process stopped waiting for turns. Only its busy actors can append changes later. */
    private record Drain(Set<Integer> turns, Set<Integer> busy, long entries) {}

    private enum Phase {
        WAITING,
        HOLDING,
        /** Actors still run, so that those that wait for each other can finish. */
        ENDING,
        YIELDING
    }

    public Handover(UUID holder, Duration duration, Duration heartbeat) {
        lease = WriterLease.exclusive(holder, duration);
        instances = new Instances(lease);
        roster = new Roster(instances, tenure);
        heartbeatNanos = heartbeat.toNanos();
    }

    public Tenure tenure() {
        return tenure;
    }

    /** Sets the task that runs on the writer thread when the lease arrives after another process has written. */
    public void onInherited(Runnable task) {
        onInherited = task;
    }

    /**
     * Joins the instances. Blocks until this process has the lease, or the holder has noticed it and will answer a
     * request promptly.
     *
     * @throws JournalException if the tables are in use by a process that doesn't take part
     */
    public WriterSession join(DatabaseConnection connection, List<String> classes) throws SQLException {
        new CompetingWriters(connection, WriterLease.NODE_ROWS).awaitAbsence(lease.duration());
        new CompetingWriters(connection, Instances.OTHER_HOLDER).awaitAbsence(lease.duration());
        instances.join(connection, classes);
        try {
            for (tick(connection, false, EntryCounts.NONE);
                    phase == Phase.WAITING && !holderWatch.hasSeenLife();
                    tick(connection, false, EntryCounts.NONE)) {
                RetryDelays.sleep(POLL_MILLIS);
            }
        } catch (JournalException e) {
            leave(connection);
            throw e;
        }
        return lease.sessionOn(connection, 0);
    }

    /** Like {@link WriterLease#renew}, whether or not this process has the lease. */
    public WriterSession renew(DatabaseConnection connection) throws SQLException {
        var session = phase == Phase.WAITING ? lease.sessionOn(connection, batchesAtEviction) : renewLease(connection);
        // After the counter was read: a process without the setting records no takeover, but evicts this row first.
        instances.heartbeat(connection, isAsking, busy);
        holderWatch.reset();
        if (phase != Phase.WAITING) {
            enter(Phase.HOLDING);
            observeOthers(connection);
            beginTenure();
        }
        return session;
    }

    private WriterSession renewLease(DatabaseConnection connection) throws SQLException {
        long now = System.nanoTime();
        var reconnection = lease.renewUnlessEvicted(connection, instances);
        if (reconnection.wasEvicted()) {
            batchesAtEviction = reconnection.session().initialBatches();
            tenure.end();
            enter(Phase.WAITING);
        } else {
            renewedAt = now;
        }
        return reconnection.session();
    }

    /** Returns the time until {@link #tick} is due. */
    public long pauseNanos() {
        if (phase == Phase.ENDING || phase == Phase.YIELDING) {
            return DRAIN_POLL_NANOS;
        }
        boolean isAlone = phase == Phase.HOLDING && roster.duties() == null;
        boolean isMoving = isAsking || System.nanoTime() - phaseSince < QUIET_NANOS;
        long millis = isAlone ? LONE_POLL_MILLIS : isMoving ? POLL_MILLIS : QUIET_POLL_MILLIS;
        return Math.min(heartbeatNanos, TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /**
     * Returns whether this process should poll for due work now. Only the newest instance asks for the lease to do that, and any holder passes
     * the lease on if it finds the work of another. A system's first poll shows that it has started background work.
     */
    public boolean polls(DatabaseConnection connection) throws SQLException {
        if (instances.rank() == 0) {
            instances.announceBackgroundWork(connection);
            roster.refresh(connection);
        }
        var duties = duties();
        return phase != Phase.WAITING || duties == null || duties.isNewest();
    }

    /** Returns null if this is the only instance. */
    public @Nullable Duties duties() {
        return roster.duties();
    }

    /**
     * Blocks until this process has the lease.
     *
     * @param deadline in {@link System#nanoTime}
     */
    public void require(DatabaseConnection connection, long deadline) throws SQLException {
        while (phase == Phase.WAITING && tick(connection, true, EntryCounts.NONE) && phase == Phase.WAITING) {
            if (System.nanoTime() - deadline > 0) {
                throw new SQLException("another instance has the journal, and doesn't hand it over", "08001");
            }
            RetryDelays.sleep(POLL_MILLIS);
        }
    }

    /**
     * Sends the heartbeats that are due, and moves the lease if necessary. No batch may be in doubt.
     *
     * @param hasWork whether the writer needs the lease
     * @return false if the lease has changed unexpectedly
     */
    public boolean tick(DatabaseConnection connection, boolean hasWork, EntryCounts entries) throws SQLException {
        if (phase == Phase.WAITING && !busy.isEmpty() && !hasWork) {
            releaseFinished(connection, entries);
        }
        if (!heartbeatIfDue(connection, phase == Phase.WAITING && (hasWork || tenure.isWanted()))) {
            return false;
        }
        switch (phase) {
            case WAITING -> takeIfOffered(connection);
            case HOLDING -> beginYieldIfAsked(connection);
            case ENDING -> stopTurnsIfQuiet();
            case YIELDING -> yieldIfDrained(connection, entries);
        }
        return true;
    }

    private void releaseFinished(DatabaseConnection connection, EntryCounts entries) throws SQLException {
        var remaining = tenure.busy(System.nanoTime()); // first, because a turn that ends leaves entries to write
        remaining.retainAll(busy);
        if (remaining.size() < busy.size() && entries.isEmpty()) {
            instances.heartbeat(connection, isAsking, remaining);
            busy = remaining;
        }
    }

    private boolean heartbeatIfDue(DatabaseConnection connection, boolean asks) throws SQLException {
        long now = System.nanoTime();
        boolean isObserved = phase == Phase.WAITING || duties() != null;
        long interval =
                isObserved ? Math.min(heartbeatNanos, Instances.REQUEST_VALIDITY.toNanos() / 4) : heartbeatNanos;
        if (asks == isAsking && now - lastHeartbeat < interval) {
            return true;
        } else if (phase == Phase.WAITING) {
            roster.refresh(connection);
        } else if (lease.heartbeat(connection)) {
            renewedAt = now;
        } else {
            return false;
        }
        instances.heartbeat(connection, asks, busy);
        isAsking = asks;
        lastHeartbeat = now;
        return true;
    }

    private void takeIfOffered(DatabaseConnection connection) throws SQLException {
        if (!lease.isOffered(connection)
                && !holderWatch.evictIfSilent(
                        new CompetingWriters(connection, WriterLease.EXCLUSIVE_ROW), lease.duration())) {
            return;
        }
        long before = lease.confirmedBatches();
        renewedAt = System.nanoTime();
        if (lease.takeIfOffered(connection, instances)) {
            isAsking = false;
            resting = overrunning.stream().filter(busy::contains).collect(Collectors.toSet());
            busy = Set.of();
            holderWatch.reset();
            boolean othersHaveWritten = lease.confirmedBatches() != before;
            if (othersHaveWritten) {
                onInherited.run();
            }
            mustRevalidate |= othersHaveWritten;
            enter(Phase.HOLDING);
            observeOthers(connection);
            beginTenure();
        }
    }

    private void beginTenure() {
        tenure.begin(mustRevalidate);
        mustRevalidate = false;
    }

    private void beginYieldIfAsked(DatabaseConnection connection) throws SQLException {
        var asker = roster.heirAmong(observeOthers(connection));
        if (asker.isPresent() && System.nanoTime() - phaseSince >= MIN_TENURE_NANOS) {
            heir = asker.get().id();
            tenure.announceYield();
            enter(Phase.ENDING);
        }
    }

    private void stopTurnsIfQuiet() {
        long patience = tenure.isInUse() ? MAX_RESUMPTION_NANOS : tenure.turns().isEmpty() ? 0 : MAX_TURN_WAIT_NANOS;
        if (System.nanoTime() - phaseSince >= patience) {
            tenure.beginYield();
            enter(Phase.YIELDING);
        }
    }

    /** The query also shows that the connection is alive, without which another process would evict this one before a whole lease has passed. */
    private List<Instance> observeOthers(DatabaseConnection connection) throws SQLException {
        long now = System.nanoTime();
        var others = roster.refresh(connection);
        if (others.stream().noneMatch(Instance::isAsking) && now - phaseSince >= MIN_TENURE_NANOS) {
            resting = Set.of();
        }
        tenure.exclude(others.stream().flatMap(each -> each.busy().stream()).collect(Collectors.toSet()), resting);
        long left = Math.min(
                CompetingWriters.RECONNECT_GRACE.toNanos(),
                renewedAt + lease.duration().toNanos() - now);
        tenure.extendUntil(now + left - left / DRIFT);
        return others;
    }

    /** The tenure ends first, because the lease may move although the statement seems to fail. */
    private void yieldIfDrained(DatabaseConnection connection, EntryCounts entries) throws SQLException {
        if (drain == null) {
            var turns = tenure.turns();
            if (!turns.isEmpty() && System.nanoTime() - phaseSince <= MAX_TURN_WAIT_NANOS) {
                return;
            }
            // In this order, because a turn that ends leaves entries to write.
            drain = new Drain(turns, tenure.busy(System.nanoTime()), entries.submitted());
        }
        if (entries.completed() >= drain.entries()) {
            overrunning = drain.turns();
            if (!drain.busy().isEmpty()) {
                busy = drain.busy();
                instances.heartbeat(connection, false, busy);
            }
            tenure.end();
            enter(Phase.WAITING);
            roster.yieldsTo(heir);
            lease.offerTo(connection, heir);
        }
    }

    private void enter(Phase next) {
        phase = next;
        drain = null;
        phaseSince = System.nanoTime();
    }

    /** See {@link Roster#warning}. */
    public Optional<Health.Reason> warning() {
        return roster.warning();
    }

    /** Leaves the instances, and frees the lease if this process has it or is being offered it. */
    public void leave(DatabaseConnection connection) throws SQLException {
        tenure.end();
        instances.leave(connection);
        lease.free(connection);
    }
}
