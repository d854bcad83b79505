package dev.casty.postgres.readmodel;

import dev.casty.Health;
import dev.casty.StateException;
import dev.casty.postgres.catalog.Catalog;
import dev.casty.postgres.database.ConnectionPool;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.ViewTable;
import dev.casty.runtime.storage.readmodel.Omissions;
import dev.casty.runtime.storage.readmodel.ViewStore;
import dev.casty.spi.KeyType;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The condition of one view in this process, which the {@link Upkeep} checks and repairs. Thread-safe. */
final class TrackedView implements Upkeep.Derived {
    private static final Logger LOG = LoggerFactory.getLogger(TrackedView.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);
    private static final Duration WARN_AFTER = Duration.ofSeconds(10);

    private final KeyType<?> key;
    private final ViewTable table;
    private final ViewParts parts;
    private final ViewRegistry registry;
    private final Catalog catalog;
    private final ConnectionPool checks;
    private final Omissions omissions;

    /** Null until the system can create actors. */
    private volatile ViewStore.@Nullable RowSource source;

    private volatile long startedAtNanos;
    private volatile long retryAtNanos = System.nanoTime();
    private volatile @Nullable String failure;

    /** Whether this release has tried the actors that an earlier one has left out. */
    private volatile boolean hasRetriedOmissions;

    /** Since when a backfill has been needed, or null. */
    private volatile @Nullable Instant staleSince;

    TrackedView(KeyType<?> key, ViewTable table, ViewRegistry registry, Catalog catalog, ConnectionPool checks) {
        this.key = key;
        this.table = table;
        this.registry = registry;
        this.catalog = catalog;
        this.checks = checks;
        parts = new ViewParts(table);
        omissions = new Omissions(name(), InstantSource.system());
    }

    String name() {
        return table.view().name();
    }

    ViewTable table() {
        return table;
    }

    ViewParts parts() {
        return parts;
    }

    Omissions omissions() {
        return omissions;
    }

    /** Returns why this process's last backfill has failed, or null. */
    @Nullable
    String failure() {
        return failure;
    }

    boolean isStarted() {
        return source != null;
    }

    /** Returns whether backfills have been allowed for this long. */
    boolean hasRunFor(Duration time) {
        return System.nanoTime() - startedAtNanos > time.toNanos();
    }

    /** Allows backfills. One that has failed while the application was starting is tried again. */
    void start(ViewStore.RowSource rows) {
        if (source == null) {
            startedAtNanos = System.nanoTime();
        }
        source = rows;
        failure = null;
        retryAtNanos = System.nanoTime();
    }

    @Override
    public Upkeep.Need check() {
        return checks.run("the check of the view " + name(), this::check);
    }

    private Upkeep.Need check(DatabaseConnection connection) throws SQLException {
        var status = registry.check(connection, parts.subject(), "");
        var omitted = ViewBackfill.omitted(connection, table);
        boolean isComplete = parts.isComplete(status);
        omissions.addKnown(omitted);
        staleSince = isComplete ? null : Objects.requireNonNullElseGet(staleSince, Instant::now);
        if (isComplete) {
            failure = null;
            omissions.retain(omitted);
        }
        if (source == null || table.lacksColumns() || System.nanoTime() - retryAtNanos < 0) {
            return Upkeep.Need.NONE;
        }
        var need = Upkeep.Need.of(status);
        return need == Upkeep.Need.NONE && isComplete && !omitted.isEmpty() && !hasRetriedOmissions
                ? Upkeep.Need.RECENT_CHANGES
                : need;
    }

    @Override
    public void backfill(DatabaseConnection connection) throws SQLException {
        // A withdrawn release may have left its SQL view behind, whose columns the backfill empties.
        catalog.checkDefinitions(connection);
        if (table.lacksColumns()) {
            return;
        }
        try {
            if (registry.backfill(connection, parts.subject(), since -> rewrite(connection, since))) {
                hasRetriedOmissions = true;
                failure = null;
            }
        } catch (StateException e) {
            if (failure == null) {
                LOG.warn(
                        "The view {} is incomplete, so its queries fail. Deploy a release that can read the states and"
                                + " compute their rows",
                        name(),
                        e);
            }
            failure = e.getMessage();
            retryAtNanos = System.nanoTime() + RETRY_INTERVAL.toNanos();
        }
    }

    private void rewrite(DatabaseConnection connection, @Nullable String since) throws SQLException {
        var rows = Objects.requireNonNull(source, "source");
        long written = new ViewBackfill(connection, key, table, rows).run(since, omissions);
        if (written > 0) {
            LOG.info("The backfill of the view {} has rewritten {} rows", name(), written);
        }
    }

    Stream<Health.Reason> health() {
        var since = staleSince;
        boolean fails = failure != null;
        if (since == null || (!fails && since.plus(WARN_AFTER).isAfter(Instant.now()))) {
            return omissions.health().stream();
        }
        var problem = fails
                ? " can't be backfilled; the log has the cause"
                : " is incomplete until all processes write it and its backfill has ended";
        return Stream.concat(
                Stream.of(Health.Reason.warning("the view " + name() + problem, since)), omissions.health().stream());
    }
}
