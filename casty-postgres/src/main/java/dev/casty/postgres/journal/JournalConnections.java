package dev.casty.postgres.journal;

import dev.casty.journal.JournalException;
import dev.casty.journal.QueryableStates;
import dev.casty.postgres.budget.ConnectionBudget;
import dev.casty.postgres.budget.ConnectionShares;
import dev.casty.postgres.catalog.Catalog;
import dev.casty.postgres.database.Connector;
import dev.casty.postgres.database.Database;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.EncodingCheck;
import dev.casty.postgres.database.Purpose;
import dev.casty.postgres.database.ReadModelTables;
import dev.casty.postgres.database.SearchPath;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.database.ViewTable;
import dev.casty.postgres.journal.batch.KeyColumn;
import dev.casty.postgres.journal.lease.Applications;
import dev.casty.postgres.journal.lease.Generations;
import dev.casty.postgres.journal.lease.Handover;
import dev.casty.postgres.journal.lease.LeaseLostException;
import dev.casty.postgres.journal.lease.WriterLease;
import dev.casty.postgres.journal.lease.WriterSession;
import dev.casty.postgres.journal.query.Query;
import dev.casty.postgres.migration.Migrator;
import dev.casty.postgres.migration.TableUpgrade;
import dev.casty.postgres.readmodel.LogReconciliation;
import dev.casty.postgres.readmodel.LoggedClasses;
import dev.casty.postgres.readmodel.PostgresReadModels;
import dev.casty.postgres.readmodel.StateUpkeep;
import dev.casty.postgres.readmodel.ViewRegistry;
import dev.casty.runtime.durable.spec.Release;
import dev.casty.runtime.durable.spec.TypeIndex;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Creates the connections of an open journal, at startup and after failures. Thread-safe. */
final class JournalConnections implements AutoCloseable {
    /** The minimum timeout while the lease is acquired, when a statement may have to wait for another process. */
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(30);

    private final Database database;
    private final OpenOptions options;
    private final Connector connector;
    private final boolean isShared;
    private final List<String> classes;
    private final ReadModelTables readModels;
    private final ConnectionBudget budget;
    private final UUID holder = WriterLease.newHolder();
    private final ViewRegistry registry;
    private final LoggedClasses loggedClasses;
    private final Catalog catalog;
    private final @Nullable Handover handover;
    private final CompletableFuture<WriterLease> acquired = new CompletableFuture<>();

    /** Stays at 0 for a single process, whose batch counter detects every loss that concerns it. */
    private final Generations generations = new Generations();

    /** Created by the thread that opens the journal, whose class loader can see the application's actors. */
    private final QueryableStates states = new QueryableStates();

    JournalConnections(Database database, OpenOptions options, boolean isShared) {
        this.database = database;
        this.options = options;
        this.isShared = isShared;
        var types = options.isTool() ? null : TypeIndex.load();
        classes = types == null ? List.of() : Release.of(types).lines();
        readModels = new ReadModelTables(types == null ? List.of() : types.all().values(), database.tables());
        var needs = new ConnectionShares.Needs(
                isShared, !views().isEmpty(), !readModels.emitters().isEmpty());
        budget = new ConnectionBudget(options.maxConnections(), needs, options.readers(), database.timeout());
        handover = options.handsOver() && !isShared ? new Handover(holder, options.lease(), options.heartbeat()) : null;
        registry = new ViewRegistry(holder, mayHavePeers(), options.lease());
        loggedClasses = new LoggedClasses(readModels);
        catalog = new Catalog(
                readModels,
                options.migrates(),
                DatabaseConnection.within(budget.upkeep(), () -> connect(acquired.join())));
        connector = new Connector(database, readModels.addTo(Purposes.journal(options.needsStates(), isShared)));
    }

    boolean isShared() {
        return isShared;
    }

    /** Whether other processes, possibly of another release, may write while this one runs. */
    boolean mayHavePeers() {
        return isShared || options.handsOver();
    }

    @Nullable
    Handover handover() {
        return handover;
    }

    ConnectionBudget budget() {
        return budget;
    }

    QueryableStates states() {
        return states;
    }

    LoggedClasses loggedClasses() {
        return loggedClasses;
    }

    Collection<ViewTable> views() {
        return readModels.views().values();
    }

    /** Opens the views and the event log. They connect only when they are used. */
    PostgresReadModels readModels(WriterLease lease, StateUpkeep.Readers readers) {
        return PostgresReadModels.create(
                readModels,
                registry,
                loggedClasses,
                database,
                () -> connect(lease),
                derive(Purpose.onPrimary(), lease),
                budget,
                readers,
                catalog);
    }

    Query.Context context() {
        return new Query.Context(database.timeout(), generations);
    }

    /**
     * Migrates the tables, acquires a lease and creates the journal. All permanent connections are opened now, before
     * the application's requests can exhaust a shared pool.
     *
     * @param others the number of connections in addition to the writer's
     */
    <T> T open(int others, BiFunction<WriterSession, List<DatabaseConnection>, T> journal) {
        var opened = new ArrayList<DatabaseConnection>();
        try {
            opened.add(connector.connectWithRetries(this::migrate));
            for (int i = 0; i < others; i++) {
                opened.add(connector.connectWithRetries(Connector.Step.NONE));
            }
            var writer = opened.getFirst();
            var session = writer.withTimeoutOfAtLeast(STARTUP_TIMEOUT, () -> acquire(writer));
            var rest = List.copyOf(opened.subList(1, opened.size()));
            if (isShared) {
                for (var each : rest) {
                    generations.bind(each, session.generation());
                }
            }
            acquired.complete(session.lease());
            checkCatalog(writer);
            return journal.apply(session, rest);
        } catch (SQLException e) {
            close();
            opened.forEach(DatabaseConnection::close);
            throw new JournalException(
                    "the journal " + database.describe() + " can't be opened: " + SqlErrorKind.describe(e), e);
        } catch (RuntimeException | Error e) {
            close();
            opened.forEach(DatabaseConnection::close);
            throw e;
        }
    }

    private void migrate(DatabaseConnection connection) throws SQLException {
        EncodingCheck.run(connection, !views().isEmpty());
        if (!options.isTool()) {
            TableUpgrade.run(connection, options.migrates(), options.lease());
        }
        var migrator = new Migrator(connection, options.migrates());
        migrator.requireTables();
        if (options.needsStates()) {
            migrator.requireStates();
            KeyColumn.addIfWanted(connection, states, options.migrates());
        }
        catalog.prepare(connection);
    }

    private void checkCatalog(DatabaseConnection connection) throws SQLException {
        if (!options.isTool()) {
            catalog.check(connection);
        }
    }

    private WriterSession acquire(DatabaseConnection connection) throws SQLException {
        if (mayHavePeers()) {
            Applications.requireSame(connection, classes, options.lease());
        }
        reconcileLog(connection);
        if (loggedClasses.register(connection) && mayHavePeers()) {
            LoggedClasses.awaitOtherNodes(connection, options.lease());
        }
        // Before the lease, because other nodes take an unknown holder for a release without these views.
        for (var each : views()) {
            registry.register(connection, each);
        }
        var session = isShared
                ? WriterLease.acquireShared(connection, holder, options.lease(), generations, classes)
                : handover != null
                        ? handover.join(connection, classes)
                        : WriterLease.acquireExclusive(connection, holder, options.lease());
        loggedClasses.refresh(connection, true);
        if (!options.isTool()) {
            SearchPath.recordOwner(connection, database.tables());
        }
        return session;
    }

    /** Opens a connection for queries or registers. */
    DatabaseConnection connect(WriterLease lease) throws SQLException {
        return connector.connect().setUp(connection -> {
            if (isShared) {
                generations.join(connection);
            } else {
                lease.requireOwnCommits(connection);
            }
            return connection;
        });
    }

    /** Returns the opener of the connections for backfills. */
    DatabaseConnection.Work<DatabaseConnection> forUpkeep(WriterLease lease) {
        return DatabaseConnection.within(budget.upkeep(), () -> connect(lease));
    }

    /** Returns a connector for other work on the journal's database. */
    Connector derive(Purpose purpose, WriterLease lease) {
        return connector.derive(purpose, lease::requireOwnCommits);
    }

    /**
     * Opens a connection for the writer.
     *
     * @throws LeaseLostException also if the tables have another version
     */
    WriterSession renew(WriterLease lease) throws SQLException {
        return reconnectWriter().setUp(connection -> {
            checkCatalog(connection);
            reconcileLog(connection);
            loggedClasses.register(connection);
            loggedClasses.refresh(connection, true);
            return handover == null ? lease.renew(connection) : handover.renew(connection);
        });
    }

    /** A restore of an older dump may still be running, so only the next startup upgrades its tables. */
    private DatabaseConnection reconnectWriter() throws SQLException {
        try {
            return connector.connect();
        } catch (SQLException e) {
            if (SqlErrorKind.isOtherVersion(e)) {
                throw new LeaseLostException("The journal " + database.describe() + " has stopped, because its tables"
                        + " were replaced, probably by the restore of a dump. Restart the process. Cause: "
                        + SqlErrorKind.describe(e));
            }
            throw e;
        }
    }

    private void reconcileLog(DatabaseConnection connection) throws SQLException {
        if (!readModels.emitters().isEmpty()) {
            LogReconciliation.require(connection);
        }
    }

    /** Stops the background work. The connections that were handed out stay open. */
    @Override
    public void close() {
        catalog.close();
        loggedClasses.close();
    }
}
