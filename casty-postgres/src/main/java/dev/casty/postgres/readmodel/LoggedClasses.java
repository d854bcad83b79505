package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.ReadModelTables;
import dev.casty.postgres.database.RetryDelays;
import dev.casty.spi.ActorType;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records which classes have an event log, so that a release without their {@code @EventLog} annotation logs their events too.
 * A rollout or a rollback would otherwise leave a gap that no rebuild can fill. Thread-safe.
 *
 * <p>Each class has a row {@code (logged) CLASS} in the retention table. A process that lacks an annotation reads these rows
 * whenever its writer connects, and in a cluster once a second.
 */
public final class LoggedClasses implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LoggedClasses.class);

    /** How long running nodes get to notice a new row, before the process that has added it logs any event. */
    private static final Duration NOTICE = ViewRegistry.CHECK_INTERVAL.multipliedBy(2);

    private static final String ADD = "INSERT INTO {retention} (emitter_type) SELECT '(logged) ' || unnest(?::text[])"
            + " ORDER BY 1 ON CONFLICT DO NOTHING";
    private static final String FIND = "SELECT name FROM unnest(?::text[]) name"
            + " WHERE '(logged) ' || name IN (SELECT emitter_type FROM {retention})";
    private static final String COUNT_PROCESSES = "SELECT count(*) FROM {writer}"
            + " WHERE id >= 0 AND holder IS NOT NULL AND seen_at > now() - ? * interval '1 ms'";

    /** A table that doesn't exist counts as one without privileges. */
    private static final String COUNT_MISSING_PRIVILEGES = """
        SELECT count(*) FROM unnest(?::text[]) name, unnest(ARRAY ['SELECT', 'INSERT', 'UPDATE']) privilege
        WHERE has_table_privilege(to_regclass(name), privilege) IS NOT TRUE
        """;

    private final ReadModelTables models;

    private volatile Set<String> inherited = Set.of();
    private volatile boolean hasMismatch;
    private volatile @Nullable Upkeep poller;

    public LoggedClasses(ReadModelTables models) {
        this.models = models;
    }

    /** Returns whether a class lacks the annotation in this release, and must log its events anyway. */
    boolean isInherited(String emitterType) {
        return inherited.contains(emitterType);
    }

    /** Records the classes with the annotation, and returns whether any of them is new. */
    public boolean register(DatabaseConnection connection) throws SQLException {
        var names = models.emitters().stream().map(ActorType::stableName).toArray(String[]::new);
        return names.length > 0 && connection.update(ADD, (Object) names) > 0;
    }

    /** Waits until the running nodes log the new classes, because an event in the log may cause one on another node. */
    public static void awaitOtherNodes(DatabaseConnection connection, Duration lease) throws SQLException {
        if (connection.queryLong(COUNT_PROCESSES, lease.toMillis()) > 0) {
            RetryDelays.sleep(NOTICE.toMillis());
        }
    }

    /** Finds the classes that only other releases annotate. */
    public void refresh(DatabaseConnection connection, boolean isWriter) throws SQLException {
        var found = find(connection);
        // Without an annotation, nothing else checks the log. A mismatch must not stop a release that doesn't need the
        // log.
        var problem = found.isEmpty() || !models.emitters().isEmpty()
                ? Optional.<String>empty()
                : new LogReconciliation(connection).run(isWriter);
        if (problem.isPresent() && !hasMismatch) {
            LOG.error("The events of {} are not logged, although another release logs them: {}", found, problem.get());
        }
        hasMismatch = problem.isPresent();
        var logged = problem.isPresent() ? Set.<String>of() : found;
        logged.stream()
                .filter(each -> !isInherited(each))
                .forEach(each -> LOG.warn(
                        "The events of {} are logged without an @EventLog annotation, because another release has one."
                                + " If it was removed for good, delete the row '(logged) {}' from {}",
                        each,
                        each,
                        connection.tables().name("retention")));
        inherited = logged;
    }

    private Set<String> find(DatabaseConnection connection) throws SQLException {
        var candidates = models.unloggedEmitters().toArray(String[]::new);
        var tables = ReadModelTables.LOG_TABLES.stream()
                .map(connection.tables()::name)
                .toArray(String[]::new);
        return candidates.length == 0 || connection.queryLong(COUNT_MISSING_PRIVILEGES, (Object) tables) > 0
                ? Set.of()
                : Set.copyOf(connection.queryStrings(FIND, (Object) candidates));
    }

    /** Starts to follow the releases that join a cluster later. */
    public void poll(
            StateUpkeep.Readers readers, DatabaseConnection.Work<DatabaseConnection> connector, Duration timeout) {
        if (!models.unloggedEmitters().isEmpty()) {
            Upkeep.Derived poll = () -> readers.run(connection -> {
                refresh(connection, false);
                return Set.of();
            });
            var started = new Upkeep("casty-postgres-logged-classes", List.of(poll), connector, timeout);
            poller = started;
            started.checkNow();
        }
    }

    @Override
    public void close() {
        var started = poller;
        if (started != null) {
            started.close();
        }
    }
}
