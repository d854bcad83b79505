package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.ConnectionPool;
import dev.casty.postgres.database.ViewTable;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.storage.readmodel.StoredCopies;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the event log and the tables of views in the database instead of in the program. It looks at each erasure,
 * because another node may create them at any time.
 *
 * @param eventLog the store of the log's table, which may not exist
 */
record PostgresCopies(ConnectionPool pool, LogStore eventLog, LoggedClasses loggedClasses, List<ViewTable> views)
        implements StoredCopies {
    /** Takes the name of a table in the journal's schema, the prefix of the views' tables, and one to leave out. */
    private static final String VIEW_TABLES = """
        SELECT c.oid::regclass::text FROM pg_class c
        WHERE c.relnamespace = (SELECT relnamespace FROM pg_class WHERE oid = to_regclass(?))
            AND c.relkind IN ('r', 'p') AND starts_with(c.relname, ?) AND c.relname <> ? AND c.relname ~ '^[A-Za-z0-9_]+$'
            AND EXISTS (SELECT FROM pg_attribute WHERE attrelid = c.oid AND attname = 'listed')
        """;

    @Override
    public @Nullable LogStore log() {
        return exists("event") ? eventLog : null;
    }

    @Override
    public boolean isLogged(String emitterType) {
        return loggedClasses.isInherited(emitterType);
    }

    @Override
    public boolean hasOutbox() {
        return exists("outbox");
    }

    @Override
    public List<String> outboxSignatures(String receiverName) {
        return pool.run(
                "looking for an actor's rows in the outbox",
                connection -> connection.queryStrings(
                        "SELECT DISTINCT signature FROM " + connection.tables().name("outbox") + " WHERE receiver = ?",
                        receiverName));
    }

    private boolean exists(String table) {
        return pool.run("looking for the " + table + " table", connection -> connection.hasTable(table));
    }

    @Override
    public void deleteRows(String storedPath, String ownView) {
        pool.run("erasing the rows of former views", connection -> {
            var prefix = connection.tables().prefix();
            var own = views.stream()
                    .filter(each -> each.view().name().equals(ownView))
                    .map(each -> prefix + each.table())
                    .findAny()
                    .orElse("");
            var actors = connection.tables().name("actor");
            for (var table : connection.queryStrings(VIEW_TABLES, actors, prefix + "rows_", own)) {
                connection.update("DELETE FROM " + table + " WHERE key = ?", storedPath);
            }
            return true;
        });
    }
}
