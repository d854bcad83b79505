package dev.casty.postgres.readmodel;

import dev.casty.Health;
import dev.casty.StateException;
import dev.casty.postgres.catalog.Catalog;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.ViewTable;
import dev.casty.runtime.storage.readmodel.Omissions;
import dev.casty.runtime.storage.readmodel.ViewStore;
import dev.casty.spi.KeyType;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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
    private final ViewChecks checks;
    private final Omissions omissions;
    private final SpotCheck spotCheck;
    private final Map<Upkeep.Need, String> failures = new ConcurrentHashMap<>();

    /** Null until the system can create actors. */
    private volatile ViewStore.@Nullable RowSource source;

    private volatile long startedAtNanos;
    private volatile long retryAtNanos = System.nanoTime();

    /** The actors that were left out before this process's last pass, which has therefore tried them. */
    private volatile Set<String> retried = Set.of();

    /** Since when a backfill has been needed, or null. */
    private volatile @Nullable Instant staleSince;

    TrackedView(KeyType<?> key, ViewTable table, ViewRegistry registry, Catalog catalog, ViewChecks checks) {
        this.key = key;
        this.table = table;
        this.registry = registry;
        this.catalog = catalog;
        this.checks = checks;
        parts = new ViewParts(table);
        spotCheck = new SpotCheck(key, table);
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
        return failures.values().stream().findAny().orElse(null);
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
        failures.clear();
        retryAtNanos = System.nanoTime();
    }

    @Override
    public Set<Upkeep.Need> check() {
        return checks.run("the check of the view " + name(), this::check);
    }

    private Set<Upkeep.Need> check(DatabaseConnection connection) throws SQLException {
        var checked = registry.checkView(connection, parts.subject(), checks.settings());
        var status = checked.parts();
        var omitted = checked.hasOmittedActors() ? ViewBackfill.omitted(connection, table) : List.<String>of();
        boolean isComplete = parts.isComplete(status);
        if (isComplete && omitted.size() > Omissions.MAX_ACTORS) {
            registry.invalidate(connection, parts.subject());
            isComplete = false;
        }
        omissions.addKnown(omitted);
        staleSince = isComplete ? null : Objects.requireNonNullElseGet(staleSince, Instant::now);
        if (isComplete) {
            failures.clear();
            omissions.retain(omitted);
        }
        if (source == null || table.lacksColumns() || System.nanoTime() - retryAtNanos < 0) {
            return Set.of();
        }
        var needs = Upkeep.Need.of(status);
        if (needs.isEmpty() && isComplete && !retried.containsAll(omitted)) {
            needs.add(Upkeep.Need.RECENT_CHANGES);
        }
        if (isComplete && spotCheck.isDue()) {
            needs.add(Upkeep.Need.SPOT_CHECK);
        }
        return needs;
    }

    @Override
    public void backfill(DatabaseConnection connection, Upkeep.Need need) throws SQLException {
        if (need == Upkeep.Need.SPOT_CHECK) {
            spotCheck.run(connection, Objects.requireNonNull(source, "source"));
            return;
        }
        // A withdrawn release may have left its SQL view behind, whose columns the backfill empties.
        catalog.checkDefinitions(connection);
        if (table.lacksColumns()) {
            return;
        }
        var omitted = Set.copyOf(ViewBackfill.omitted(connection, table));
        try {
            if (registry.backfill(connection, parts.subject(), need, since -> rewrite(connection, since))) {
                retried = omitted;
                failures.remove(need);
            }
        } catch (StateException e) {
            if (failures.isEmpty()) {
                LOG.warn(
                        "The view {} is incomplete, so its queries fail. Deploy a release that can read the states and"
                                + " compute their rows",
                        name(),
                        e);
            }
            failures.put(need, String.valueOf(e.getMessage()));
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
        var aboutRows = Stream.concat(omissions.health().stream(), spotCheck.health());
        var since = staleSince;
        boolean fails = !failures.isEmpty();
        if (since == null || (!fails && since.plus(WARN_AFTER).isAfter(Instant.now()))) {
            return aboutRows;
        }
        var problem = fails
                ? " can't be backfilled; the log has the cause"
                : " is incomplete until all processes write it and its backfill has ended";
        return Stream.concat(Stream.of(Health.Reason.warning("the view " + name() + problem, since)), aboutRows);
    }
}
