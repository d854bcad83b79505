package dev.casty.postgres.readmodel;

import dev.casty.journal.JournalException;
import dev.casty.journal.QueryableStates;
import dev.casty.postgres.database.ConnectionPool;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.journal.batch.KeyColumn;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.spi.ActorType;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backfills the queryable states after a deployment that has changed their JSON, or in which a process didn't write them. The
 * {@link ViewRegistry} tracks them like a view with one fingerprint. Without its table, they are only refreshed on request.
 * Thread-safe.
 */
public final class StateUpkeep implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StateUpkeep.class);

    /** No key prefix contains this character. */
    private static final String NAME = "@states";

    /** Unlike a view, no query waits for this backfill, so it leaves the database to the first activations. */
    private static final Duration STARTUP_DELAY = Duration.ofSeconds(3);

    private final QueryableStates states = new QueryableStates();
    private final int classes = fingerprint();
    private final long beginsAtNanos = System.nanoTime() + STARTUP_DELAY.toNanos();
    private final ViewRegistry registry;
    private final Readers readers;
    private final Upkeep upkeep;

    private volatile boolean mayCreateTable;
    private volatile boolean isUnavailable;

    /** Null until this process has registered. */
    private volatile ViewRegistry.@Nullable Subject subject;

    /** Runs short work on a connection that the journal has anyway. */
    public interface Readers {
        <T> T run(ConnectionPool.Use<T> work);
    }

    /** Must be called by the thread that opens the journal, whose class loader can see the application's actors. */
    public StateUpkeep(
            ViewRegistry registry,
            Readers readers,
            DatabaseConnection.Work<DatabaseConnection> connector,
            Duration timeout,
            boolean migrates) {
        this.registry = registry;
        this.readers = readers;
        mayCreateTable = migrates;
        upkeep = new Upkeep("casty-postgres-states", List.of(new StateTable()), connector, timeout);
        upkeep.checkNow();
    }

    /** Returns a hash of everything that determines the JSON of this program's states. */
    private static int fingerprint() {
        var descriptions = new TreeSet<String>();
        TypeIndex.load().all().values().forEach(each -> descriptions.add(describe(each)));
        return descriptions.hashCode();
    }

    private static String describe(ActorType<?, ?> type) {
        var state = type.state();
        var exposed = state == null ? null : state.queryable();
        if (state == null || exposed == null) {
            return "";
        }
        var description = new ArrayList<Object>(List.of(
                state.name(),
                state.version(),
                state.behaviorSignature(),
                type.key() != null,
                exposed.isAll(),
                new TreeSet<>(exposed.hidden())));
        for (int field = 0; field < state.size(); field++) {
            if (exposed.has(state.key(field).name())) {
                description.add(state.key(field).name() + ":" + state.signature(field));
            }
        }
        return description.toString();
    }

    private final class StateTable implements Upkeep.Derived {
        @Override
        public Set<Upkeep.Need> check() {
            if (isUnavailable) {
                return Set.of();
            }
            var needs = readers.run(this::checkWithoutBreaking);
            return System.nanoTime() - beginsAtNanos < 0 ? Set.of() : needs;
        }

        /** A table that was dropped, or a lost privilege, must not cost the readers their connection. */
        private Set<Upkeep.Need> checkWithoutBreaking(DatabaseConnection connection) throws SQLException {
            try {
                return check(connection);
            } catch (SQLException e) {
                if (!SqlErrorKind.concernsOnlyItsTables(e)) {
                    throw e;
                }
                subject = null;
                throw new JournalException(SqlErrorKind.describe(e), e);
            }
        }

        private Set<Upkeep.Need> check(DatabaseConnection connection) throws SQLException {
            var registered = subject;
            if (registered == null) {
                return register(connection);
            }
            var status = registry.check(connection, registered, ViewRegistry.WITHOUT_WAITING);
            return status.stream().anyMatch(ViewRegistry.Part::hasForeignWriter) ? Set.of() : Upkeep.Need.of(status);
        }

        private Set<Upkeep.Need> register(DatabaseConnection connection) throws SQLException {
            var access = RegistryTable.access(connection);
            if (access == RegistryTable.Access.MISSING && mayCreateTable) {
                return Set.of(Upkeep.Need.ALL_ACTORS);
            } else if (access == RegistryTable.Access.GRANTED) {
                var fingerprint = "#" + classes + (KeyColumn.isWritten(connection, states) ? " with keys" : "");
                var own = new ViewRegistry.Subject(NAME, List.of(ViewRegistry.ROWS, fingerprint));
                registry.register(connection, own, ViewRegistry.WITHOUT_WAITING);
                subject = own;
            } else {
                isUnavailable = true;
                LOG.info(
                        "The table {} is missing or not writable, so @Queryable states are not backfilled"
                                + " automatically. Apply db/casty-views/R__casty_views.sql and restart, or call"
                                + " refreshStates() after deployments",
                        connection.tables().name("view"));
            }
            return Set.of();
        }

        @Override
        public void backfill(DatabaseConnection connection, Upkeep.Need need) throws SQLException {
            var registered = subject;
            if (registered == null) {
                mayCreateTable = RegistryTable.create(connection);
                return;
            }
            registry.backfill(connection, registered, need, since -> {
                long written = since == null ? 0 : StateBackfill.catchUp(connection, states, since);
                if (written > 0) {
                    LOG.info("The backfill of @Queryable states has rewritten {} rows", written);
                }
            });
        }
    }

    @Override
    public void close() {
        upkeep.close();
    }
}
