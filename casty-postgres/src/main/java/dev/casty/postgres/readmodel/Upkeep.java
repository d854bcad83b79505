package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SqlErrorKind;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps tables that are derived from the states complete. One thread renews their {@link ViewRegistry} entries, and starts a
 * second one with a connection of its own for the backfills, which may take long. Thread-safe.
 */
final class Upkeep implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Upkeep.class);

    private final List<? extends Derived> tables;
    private final DatabaseConnection.Work<DatabaseConnection> connector;
    private final Duration retryInterval;
    private final Semaphore wakeUps = new Semaphore(0);

    private volatile @Nullable DatabaseConnection fillerConnection;
    private volatile long retryAtNanos = System.nanoTime();
    private volatile boolean isClosed;
    private @Nullable Thread filler;

    /** The backfill that a table needs. Short ones run first, because queries at startup wait for them. */
    enum Need {
        NONE,
        RECENT_CHANGES,
        ALL_ACTORS;

        static Need of(List<ViewRegistry.Part> status) {
            return status.stream()
                    .filter(ViewRegistry.Part::needsBackfill)
                    .map(each -> Backfill.EVER.equals(each.staleSince()) ? ALL_ACTORS : RECENT_CHANGES)
                    .max(Comparator.naturalOrder())
                    .orElse(NONE);
        }
    }

    /** A derived table. */
    interface Derived {
        /** Renews this process's entries in the registry. */
        Need check();

        void backfill(DatabaseConnection connection) throws SQLException;
    }

    private record Due(Derived table, Need need) {}

    Upkeep(List<? extends Derived> tables, DatabaseConnection.Work<DatabaseConnection> connector, Duration timeout) {
        this.tables = tables;
        this.connector = connector;
        retryInterval = timeout.dividedBy(2);
    }

    void start(String threadName) {
        Thread.ofPlatform().name(threadName).daemon().start(this::run);
    }

    void checkNow() {
        wakeUps.release();
    }

    private void run() {
        try {
            while (!isClosed) {
                check();
                if (wakeUps.tryAcquire(ViewRegistry.CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                    wakeUps.drainPermits();
                }
            }
        } catch (InterruptedException closed) {
            // The next process to open the journal continues.
        }
    }

    private void check() {
        var due = new ArrayList<Due>();
        for (var each : tables) {
            try {
                due.add(new Due(each, each.check()));
            } catch (RuntimeException e) { // the writer reports an outage
                LOG.debug("The registry of views could not be checked", e);
            }
        }
        due.removeIf(each -> each.need() == Need.NONE);
        due.sort(Comparator.comparing(Due::need));
        if (!due.isEmpty()
                && !isClosed
                && System.nanoTime() - retryAtNanos >= 0
                && (filler == null || !filler.isAlive())) {
            filler =
                    Thread.ofPlatform().name("casty-postgres-backfill").daemon().start(() -> fill(due));
        }
    }

    private void fill(List<Due> due) {
        try (var connection = connector.run()) {
            fillerConnection = connection;
            for (var each : due) {
                if (!isClosed) {
                    each.table().backfill(connection);
                }
            }
        } catch (SQLException | RuntimeException e) {
            if (!isClosed) {
                LOG.warn(
                        "The backfill of views or queryable states was interrupted, and will resume: {}",
                        e instanceof SQLException known ? SqlErrorKind.describe(known) : e.toString());
            }
            retryAtNanos = System.nanoTime() + retryInterval.toNanos();
        } finally {
            fillerConnection = null;
        }
    }

    @Override
    public void close() {
        isClosed = true;
        wakeUps.release();
        var busy = fillerConnection;
        if (busy != null) {
            busy.abandon();
        }
    }
}
