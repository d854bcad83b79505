package dev.casty.postgres.readmodel;

import dev.casty.Health;
import dev.casty.StateException;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Reconnecting;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.database.ViewTable;
import dev.casty.runtime.storage.readmodel.ViewStore;
import dev.casty.spi.KeyType;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the views of an open journal complete. One thread renews their {@link ViewRegistry} entries, and starts a second one
 * for a backfill or a missing index, which may take long. Thread-safe.
 */
final class ViewUpkeep implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ViewUpkeep.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);
    private static final Duration WARN_AFTER = Duration.ofSeconds(10);
    private static final Duration MAX_INDEX_TIME = Duration.ofDays(1);
    private static final String IS_VALID =
            "SELECT count(*) FROM pg_index WHERE indexrelid = to_regclass(?) AND indisvalid";

    private final List<Tracked> views = new ArrayList<>();
    private final ViewRegistry registry;
    private final DatabaseConnection.Work<DatabaseConnection> connector;
    private final Duration timeout;
    private final boolean migrates;
    private final Semaphore wakeUps = new Semaphore(0);
    private final Thread thread =
            Thread.ofPlatform().name("casty-postgres-views").daemon().unstarted(this::run);

    private volatile ViewStore.@Nullable RowSource rows;
    private volatile @Nullable DatabaseConnection fillerConnection;
    private volatile boolean isClosed;
    private @Nullable Thread filler;

    private static final class Tracked {
        private final KeyType<?> key;
        private final ViewTable table;
        private volatile boolean hasIndexes;
        private volatile long retryAtNanos = System.nanoTime();
        private volatile @Nullable String failure;

        /** Since when a backfill has been needed, or null. */
        private volatile @Nullable Instant staleSince;

        Tracked(KeyType<?> key, ViewTable table) {
            this.key = key;
            this.table = table;
        }
    }

    ViewUpkeep(
            Map<KeyType<?>, ViewTable> tables,
            ViewRegistry registry,
            DatabaseConnection.Work<DatabaseConnection> connector,
            Duration timeout,
            boolean migrates) {
        this.registry = registry;
        this.connector = connector;
        this.timeout = timeout;
        this.migrates = migrates;
        tables.forEach((key, table) -> views.add(new Tracked(key, table)));
        if (!views.isEmpty()) {
            thread.start();
        }
    }

    void startBackfill(ViewStore.RowSource source) {
        rows = source;
        wakeUps.release();
    }

    /** Returns why this process's last backfill of a view has failed, or null. */
    @Nullable
    String failure(ViewTable table) {
        return views.stream().filter(each -> each.table == table).findFirst().orElseThrow().failure;
    }

    List<Health.Reason> health() {
        var reasons = new ArrayList<Health.Reason>();
        for (var each : views) {
            var since = each.staleSince;
            if (since != null && (each.failure != null || since.plus(WARN_AFTER).isBefore(Instant.now()))) {
                reasons.add(Health.Reason.warning(
                        "the view " + each.table.view().name()
                                + (each.failure == null
                                        ? " is incomplete until all processes write it and its backfill has ended"
                                        : " can't be backfilled; the log has the cause"),
                        since));
            }
        }
        return reasons;
    }

    private void run() {
        try (var connections = new Reconnecting<>(connector)) {
            while (!isClosed) {
                try {
                    check(connections.get(System.nanoTime() + timeout.toNanos()));
                    connections.succeeded();
                } catch (SQLException e) {
                    connections.drop(e);
                    LOG.debug("The views could not be checked", e);
                } // the writer reports an outage
                catch (RuntimeException e) {
                    LOG.debug("The views could not be checked", e);
                }
                if (wakeUps.tryAcquire(ViewRegistry.CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                    wakeUps.drainPermits();
                }
            }
        } catch (InterruptedException closed) {
            // The next process to open the journal continues.
        }
    }

    private void check(DatabaseConnection connection) throws SQLException {
        var due = new ArrayList<Tracked>();
        for (var view : views) {
            registry.check(connection, view.table);
            var parts = registry.status(connection, view.table);
            boolean isReady = parts.stream().allMatch(ViewRegistry.Part::isReady);
            view.staleSince = isReady ? null : Objects.requireNonNullElseGet(view.staleSince, Instant::now);
            view.failure = isReady ? null : view.failure;
            if (System.nanoTime() - view.retryAtNanos >= 0
                    && (!view.hasIndexes || parts.stream().anyMatch(ViewRegistry.Part::needsBackfill))) {
                due.add(view);
            }
        }
        var source = rows;
        if (source != null && !due.isEmpty() && (filler == null || !filler.isAlive())) {
            filler =
                    Thread.ofPlatform().name("casty-postgres-backfill").daemon().start(() -> fill(due, source));
        }
    }

    private void fill(List<Tracked> due, ViewStore.RowSource source) {
        try (var connection = connector.run()) {
            fillerConnection = connection;
            // An index build waits for all older transactions, so the backfills go first.
            for (var view : due) {
                whileClaimed(connection, view, () -> backfill(connection, view, source));
            }
            for (var view : due) {
                if (!view.hasIndexes) {
                    whileClaimed(connection, view, () -> createIndexes(connection, view));
                }
            }
        } catch (SQLException | RuntimeException e) {
            if (!isClosed) {
                LOG.warn(
                        "The backfill of views was interrupted, and will resume: {}",
                        e instanceof SQLException known ? SqlErrorKind.describe(known) : e.toString());
            }
            due.forEach(each ->
                    each.retryAtNanos = System.nanoTime() + timeout.dividedBy(2).toNanos());
        } finally {
            fillerConnection = null;
        }
    }

    private void whileClaimed(DatabaseConnection connection, Tracked view, DatabaseConnection.Work<?> work)
            throws SQLException {
        if (!isClosed && registry.claim(connection, view.table)) {
            work.run();
            registry.release(connection, view.table);
        }
    }

    private boolean backfill(DatabaseConnection connection, Tracked view, ViewStore.RowSource source)
            throws SQLException {
        var stale = registry.status(connection, view.table).stream()
                .filter(ViewRegistry.Part::needsBackfill)
                .toList();
        if (stale.isEmpty()) {
            return true;
        }
        registry.invalidateOtherParts(connection, view.table);
        try {
            long written = new ViewBackfill(connection, view.key, view.table, source)
                    .run(Objects.requireNonNull(stale.getFirst().staleSince()));
            for (var each : stale) {
                registry.complete(connection, view.table, each);
            }
            if (written > 0) {
                LOG.info(
                        "The backfill of the view {} has rewritten {} rows",
                        view.table.view().name(),
                        written);
            }
            view.failure = null;
            return true;
        } catch (StateException e) {
            if (view.failure == null) {
                LOG.warn(
                        "The view {} is incomplete, so its queries fail. Fix the view method, or change or delete the"
                                + " actor",
                        view.table.view().name(),
                        e);
            }
            view.failure = e.getMessage();
            view.retryAtNanos = System.nanoTime() + RETRY_INTERVAL.toNanos();
            return false;
        }
    }

    /** An interrupted build leaves an invalid index behind. */
    private boolean createIndexes(DatabaseConnection connection, Tracked view) throws SQLException {
        var tables = connection.tables();
        for (var column : view.table.indexed()) {
            var index = tables.name(view.table.index(column));
            var create = tables.expand(view.table.createIndex(column, tables, true));
            if (connection.queryLong(IS_VALID, index) > 0) {
                continue;
            }
            try {
                if (migrates) {
                    connection.withTimeoutOfAtLeast(MAX_INDEX_TIME, () -> {
                        connection.execute("DROP INDEX CONCURRENTLY IF EXISTS " + index);
                        connection.execute(create);
                        return true;
                    });
                } else {
                    warnOfIndex(view, "automatic migration is turned off", create);
                }
            } catch (SQLException e) {
                if (!SqlErrorKind.isPermissionDenied(e)) {
                    throw e;
                }
                warnOfIndex(view, SqlErrorKind.describe(e), create);
            }
        }
        view.hasIndexes = true;
        return true;
    }

    private static void warnOfIndex(Tracked view, String reason, String statement) {
        LOG.warn(
                "The view {} lacks an index, so some queries are slow ({}). Run {}",
                view.table.view().name(),
                reason,
                statement.strip());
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
