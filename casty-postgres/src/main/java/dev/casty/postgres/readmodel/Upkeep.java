package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.runtime.time.BackgroundLoop;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps tables that are derived from the states complete. One thread renews their {@link ViewRegistry} entries, and starts
 * another for each kind of {@link Need}, so that a short pass never waits for a long one. Thread-safe.
 */
final class Upkeep implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Upkeep.class);

    private final List<? extends Derived> tables;
    private final DatabaseConnection.Work<DatabaseConnection> connector;
    private final Duration retryInterval;
    private final BackgroundLoop loop;
    private final Map<Need, Thread> fillers = new EnumMap<>(Need.class);
    private final Map<Need, DatabaseConnection> fillerConnections = new ConcurrentHashMap<>();

    private volatile long retryAtNanos = System.nanoTime();

    /** A pass that a table needs. */
    enum Need {
        RECENT_CHANGES,
        ALL_ACTORS,
        SPOT_CHECK;

        static Set<Need> of(List<ViewRegistry.Part> status) {
            return status.stream()
                    .filter(ViewRegistry.Part::needsBackfill)
                    .map(each -> Backfill.EVER.equals(each.staleSince()) ? ALL_ACTORS : RECENT_CHANGES)
                    .collect(Collectors.toCollection(() -> EnumSet.noneOf(Need.class)));
        }

        /** Returns whether this pass completes a part. */
        boolean covers(ViewRegistry.Part part) {
            return part.needsBackfill() && (this == ALL_ACTORS || !Backfill.EVER.equals(part.staleSince()));
        }
    }

    /** A derived table. */
    interface Derived {
        /** Renews this process's entries in the registry. */
        Set<Need> check();

        /** Runs a pass, possibly at the same time as a pass for another need. Only called for reported needs. */
        default void backfill(DatabaseConnection connection, Need need) throws SQLException {}
    }

    Upkeep(
            String threadName,
            List<? extends Derived> tables,
            DatabaseConnection.Work<DatabaseConnection> connector,
            Duration timeout) {
        this.tables = tables;
        this.connector = connector;
        retryInterval = timeout.dividedBy(2);
        loop = new BackgroundLoop(threadName, this::check);
    }

    /** Checks the tables as soon as possible, and periodically from then on. */
    void checkNow() {
        loop.wake();
    }

    private long check() {
        var due = new EnumMap<Need, List<Derived>>(Need.class);
        for (var each : tables) {
            try {
                each.check()
                        .forEach(need -> due.computeIfAbsent(need, _ -> new ArrayList<>())
                                .add(each));
            } catch (RuntimeException e) { // the writer reports an outage
                LOG.debug("The registry of views could not be checked", e);
            }
        }
        due.forEach(this::startFiller);
        return ViewRegistry.CHECK_INTERVAL.toNanos();
    }

    private void startFiller(Need need, List<Derived> due) {
        var filler = fillers.get(need);
        if (!loop.isStopped() && System.nanoTime() - retryAtNanos >= 0 && (filler == null || !filler.isAlive())) {
            fillers.put(
                    need,
                    Thread.ofPlatform().name("casty-postgres-backfill").daemon().start(() -> fill(need, due)));
        }
    }

    private void fill(Need need, List<Derived> due) {
        try (var connection = connector.run()) {
            fillerConnections.put(need, connection);
            for (var each : due) {
                if (!loop.isStopped()) {
                    each.backfill(connection, need);
                }
            }
        } catch (SQLException | RuntimeException e) {
            if (!loop.isStopped()) {
                LOG.warn(
                        "The backfill of views or queryable states was interrupted, and will resume: {}",
                        e instanceof SQLException known ? SqlErrorKind.describe(known) : e.toString());
            }
            retryAtNanos = System.nanoTime() + retryInterval.toNanos();
        } finally {
            fillerConnections.remove(need);
        }
    }

    @Override
    public void close() {
        loop.stop();
        fillerConnections.values().forEach(DatabaseConnection::abandon);
    }
}
