package dev.casty.postgres.readmodel;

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
import dev.casty.runtime.storage.readmodel.ViewStore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The views and the event log of an open journal, which share a pool of connections. Thread-safe. */
public final class PostgresReadModels implements ReadModels, AutoCloseable {
    private final ConnectionPool pool;
    private final PostgresViews views;
    private final @Nullable LogStore log;
    private final StoredCopies copies;

    /**
     * Creates the stores, without connecting.
     *
     * @param connections opens a connection like those of the journal's readers
     * @param identity leads to the journal's database, for comparison with an application's connections
     */
    public PostgresReadModels(
            ReadModelTables tables,
            ViewRegistry registry,
            LoggedClasses loggedClasses,
            Database database,
            DatabaseConnection.Work<DatabaseConnection> connections,
            Connector identity,
            int readers,
            Catalog catalog) {
        pool = new ConnectionPool(connections, readers, database.timeout());
        views = new PostgresViews(
                tables.views(),
                registry,
                pool,
                new ViewUpkeep(tables.views(), registry, connections, database.timeout(), catalog),
                database.timeout());
        var eventLog = new PostgresEventLog(
                tables.emitters(), pool, identity, new DatabaseCheck(identity), catalog.migrates());
        log = tables.emitters().isEmpty() ? null : eventLog;
        copies = new PostgresCopies(
                pool, eventLog, loggedClasses, List.copyOf(tables.views().values()));
    }

    @Override
    public ViewStore viewStore() {
        return views;
    }

    @Override
    public @Nullable LogStore logStore() {
        return log;
    }

    @Override
    public StoredCopies storedCopies() {
        return copies;
    }

    @Override
    public void close() {
        views.close();
        pool.close();
    }
}
