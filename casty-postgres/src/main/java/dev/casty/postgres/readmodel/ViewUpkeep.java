package dev.casty.postgres.readmodel;

import dev.casty.Health;
import dev.casty.postgres.catalog.Catalog;
import dev.casty.postgres.database.ConnectionPool;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.ViewTable;
import dev.casty.runtime.storage.readmodel.ViewStore;
import dev.casty.spi.KeyType;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The views of an open journal, with their {@link Upkeep}. Thread-safe. */
final class ViewUpkeep implements AutoCloseable {
    private final Map<ViewTable, TrackedView> views = new LinkedHashMap<>();
    private final ConnectionPool checks;
    private final Upkeep upkeep;
    private final Catalog catalog;

    ViewUpkeep(
            Map<KeyType<?>, ViewTable> tables,
            ViewRegistry registry,
            DatabaseConnection.Work<DatabaseConnection> connector,
            Duration timeout,
            Catalog catalog) {
        this.catalog = catalog;
        // A check that had to wait behind queries would make the views stale.
        checks = new ConnectionPool(connector, 1, timeout);
        tables.forEach((key, table) -> views.put(table, new TrackedView(key, table, registry, catalog, checks)));
        upkeep = new Upkeep("casty-postgres-views", List.copyOf(views.values()), connector, timeout);
        if (!views.isEmpty()) {
            upkeep.checkNow();
        }
    }

    TrackedView view(ViewTable table) {
        return Objects.requireNonNull(views.get(table), "view");
    }

    void startBackfill(ViewStore.RowSource source) {
        views.values().forEach(each -> start(each, source));
    }

    void start(TrackedView view, ViewStore.RowSource source) {
        view.start(source);
        upkeep.checkNow();
    }

    List<Health.Reason> health() {
        return Stream.concat(catalog.health().stream(), views.values().stream().flatMap(TrackedView::health))
                .toList();
    }

    @Override
    public void close() {
        upkeep.close();
        checks.close();
    }
}
