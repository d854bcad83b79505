package dev.casty.postgres.readmodel;

import dev.casty.postgres.budget.ConnectionBudget;
import dev.casty.postgres.catalog.Catalog;
import dev.casty.postgres.database.ConnectionPool;
import dev.casty.postgres.database.Connector;
import dev.casty.postgres.database.Database;
import dev.casty.postgres.database.DatabaseCheck;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.ReadModelTables;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.storage.readmodel.ReadModels;
import dev.casty.runtime.storage.readmodel.StoredCopies;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The views and the event log of an open journal, which share a pool of connections. Thread-safe. */
public record PostgresReadModels(
        ConnectionPool pool,
        ProjectionConnections projections,
        PostgresViews viewStore,
        @Nullable LogStore logStore,
        StoredCopies storedCopies)
        implements ReadModels, AutoCloseable {

    /**
     * Creates the stores, without connecting.
     *
     * @param connections opens a connection like those of the journal's readers
     * @param identity leads to the journal's database, for comparison with an application's connections
     */
    public static PostgresReadModels create(
            ReadModelTables tables,
            ViewRegistry registry,
            LoggedClasses loggedClasses,
            Database database,
            DatabaseConnection.Work<DatabaseConnection> connections,
            Connector identity,
            ConnectionBudget budget,
            StateUpkeep.Readers readers,
            Catalog catalog) {
        var timeout = database.timeout();
        var pool = new ConnectionPool(connections, budget.poolSize(), budget.queries(), timeout);
        var checks = budget.isBounded()
                ? new ViewChecks.OnReaders(readers)
                : new ViewChecks.Dedicated(new ConnectionPool(connections, 1, budget.queries(), timeout));
        var upkeep = DatabaseConnection.within(budget.upkeep(), connections);
        var views = new PostgresViews(tables.views(), registry, pool, checks, upkeep, timeout, catalog);
        var projections = new ProjectionConnections(identity, budget);
        var databaseCheck = new DatabaseCheck(DatabaseConnection.within(budget.queries(), identity::connect));
        var eventLog = new PostgresEventLog(tables.emitters(), pool, projections, databaseCheck, catalog.migrates());
        var copies = new PostgresCopies(
                pool, eventLog, loggedClasses, List.copyOf(tables.views().values()));
        return new PostgresReadModels(
                pool, projections, views, tables.emitters().isEmpty() ? null : eventLog, copies);
    }

    @Override
    public void close() {
        viewStore.close();
        projections.close();
        pool.close();
    }
}
