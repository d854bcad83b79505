package dev.casty.postgres.catalog;

import dev.casty.Health;
import dev.casty.journal.JournalException;
import dev.casty.postgres.catalog.CatalogItem.Kind;
import dev.casty.postgres.catalog.CatalogItem.Need;
import dev.casty.postgres.catalog.RepairLoop.Outcome;
import dev.casty.postgres.database.Connector;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.LongTransactions;
import dev.casty.postgres.database.ReadModelTables;
import dev.casty.postgres.database.SchemaLock;
import dev.casty.postgres.database.ServerTimeouts;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.database.Tables;
import dev.casty.postgres.database.ViewTable;
import dev.casty.postgres.migration.Scripts;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the database's catalog with what a program needs: it repairs what it can, and reports the rest. Thread-safe.
 *
 * <p>A repair that must wait, typically for a backup, continues in the background. Indexes have a loop of their own,
 * because a concurrent build waits for all older transactions.
 */
public final class Catalog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Catalog.class);

    /** How long the startup tries to make a change that the journal can run without. */
    private static final Duration STARTUP_WAIT = Duration.ofMillis(500);

    private static final Duration MAX_INDEX_TIME = Duration.ofDays(1);
    private static final String MIGRATION_IS_OFF = "automatic migration is turned off";
    private static final String RUN_SCRIPT = ". Run the statements of PostgresJournal.readModelScript()";

    /** Detects a table that was truncated, or dropped and recreated. */
    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String IF_EMPTIED = """
         AND stale_since IS DISTINCT FROM '-infinity' AND NOT EXISTS (SELECT FROM %s) AND EXISTS (
            SELECT FROM unnest(?::text[]) AS prefix,
                LATERAL (SELECT key FROM {actor} WHERE key >= prefix ORDER BY key LIMIT 1) a
            WHERE starts_with(a.key, prefix))
        """;

    private final ReadModelTables models;
    private final boolean migrates;
    private final CatalogProblems problems = new CatalogProblems();
    private final LongTransactions blockers = new LongTransactions();
    private final RepairLoop structure;
    private final RepairLoop indexes;

    /** Creates the reconciler, without connecting. Only repairs in the background use the connector. */
    public Catalog(ReadModelTables models, boolean migrates, DatabaseConnection.Work<DatabaseConnection> connector) {
        this.models = models;
        this.migrates = migrates;
        structure = new RepairLoop(
                "casty-postgres-catalog",
                connector,
                connection -> connection.withTimeoutOfAtLeast(
                        Connector.MIGRATION_TIMEOUT, () -> repairStructure(connection, false)));
        indexes = new RepairLoop(
                "casty-postgres-indexes",
                connector,
                connection -> connection.withTimeoutOfAtLeast(MAX_INDEX_TIME, () -> repairIndexes(connection)));
    }

    /** Returns whether the journal may run DDL. */
    public boolean migrates() {
        return migrates;
    }

    /**
     * Makes the repairs that are quick, before the journal opens. Several processes may call this concurrently.
     *
     * @throws JournalException if a table can't be created, or a column is missing and may not be added
     */
    public void prepare(DatabaseConnection connection) throws SQLException {
        if (!models.files().isEmpty()) {
            repairStructure(connection, true);
        }
    }

    /** Compares the catalog with the program, and starts to repair any difference in the background. */
    public void check(DatabaseConnection connection) throws SQLException {
        var missing = findMissing(connection);
        if (missing.stream().noneMatch(each -> each.kind() == Kind.TABLE && each.need() == Need.REQUIRED)) {
            invalidateEmptiedViews(connection);
        }
        requestRepairs(missing);
    }

    /**
     * Like {@link #check}, but never marks a view as incomplete. A backfill calls this, and two views that rightly have no
     * rows would otherwise keep restarting each other's backfills.
     */
    public void checkDefinitions(DatabaseConnection connection) throws SQLException {
        requestRepairs(findMissing(connection));
    }

    private void requestRepairs(List<CatalogItem> missing) {
        for (var each : missing) {
            if (!migrates) {
                problems.report(each, MIGRATION_IS_OFF + advice(each));
            }
            if (migrates || each.need() != Need.OPTIONAL) {
                (each.kind() == Kind.INDEX ? indexes : structure).request();
            }
        }
    }

    /** Returns a warning for each difference that could not be repaired so far. */
    public List<Health.Reason> health() {
        return problems.health();
    }

    private List<CatalogItem> items(Tables tables) {
        var scripts = new Scripts(tables);
        var items = new ArrayList<>(CatalogScript.readModelItems(models, tables));
        items.addAll(ShippedItems.indexes(
                scripts.read(Scripts.ACTORS) + scripts.upgrade() + scripts.read(Scripts.STATES),
                tables,
                _ -> Need.WANTED));
        items.addAll(ShippedItems.indexes(scripts.read(Scripts.OUTBOX), tables, _ -> Need.OPTIONAL));
        return items;
    }

    /** Also tells the views' writers and readers whether all columns exist. */
    private List<CatalogItem> findMissing(DatabaseConnection connection) throws SQLException {
        var items = items(connection.tables());
        var sql = items.stream()
                .map(CatalogItem::isPresent)
                .collect(Collectors.joining(", ", "SELECT array_positions(ARRAY [", "], false)"));
        var missing = connection.query("SELECT unnest((" + sql + "))", row -> items.get(row.getInt(1) - 1));
        problems.retain(missing);
        for (ViewTable view : models.views().values()) {
            view.lacksColumns(missing.contains(new ViewItems(view, connection.tables()).columns()));
        }
        return missing;
    }

    private void invalidateEmptiedViews(DatabaseConnection connection) throws SQLException {
        for (var each : models.views().entrySet()) {
            var view = each.getValue();
            var prefix = each.getKey().prefix();
            Object prefixes = new String[] {"/" + prefix, "shared:/" + prefix};
            connection.update(
                    new ViewItems(view, connection.tables()).invalidation() + IF_EMPTIED.formatted(view.placeholder()),
                    prefixes);
        }
    }

    private Outcome repairStructure(DatabaseConnection connection, boolean isStarting) throws SQLException {
        var outcome = Outcome.DONE;
        var missing = findMissing(connection);
        for (var item : List.copyOf(missing)) {
            // The SQL view needs the columns, whose absence is reported already.
            boolean waits = item.kind() == Kind.SQL_VIEW && lacksColumns(item, connection.tables());
            if (item.kind() == Kind.INDEX || waits || !missing.contains(item)) {
                continue;
            }
            var result = repair(item, connection, isStarting);
            if (result == Outcome.DONE) {
                missing = findMissing(connection);
                result = missing.contains(item) ? reportDependents(item, connection) : logRepair(item, isStarting);
            }
            outcome = outcome.and(result);
        }
        return outcome;
    }

    private boolean lacksColumns(CatalogItem item, Tables tables) {
        return models.views().values().stream()
                .filter(ViewTable::lacksColumns)
                .anyMatch(view -> new ViewItems(view, tables).all().contains(item));
    }

    private Outcome repair(CatalogItem item, DatabaseConnection connection, boolean isStarting) throws SQLException {
        boolean isRequired = isStarting && item.need() == Need.REQUIRED;
        if (!migrates) {
            return giveUp(item, MIGRATION_IS_OFF, isRequired);
        }
        boolean mustWait = isRequired && item.kind() == Kind.TABLE;
        try {
            SchemaLock.withRetries(
                    connection, mustWait ? SchemaLock.MAX_WAIT : isStarting ? STARTUP_WAIT : Duration.ZERO, () -> {
                        if (item.kind() != Kind.TABLE) {
                            blockers.requireNone(connection, item.relation());
                        }
                        connection.execute(CatalogScript.of(List.of(item), connection.tables()));
                        return true;
                    });
            return Outcome.DONE;
        } catch (SQLException e) {
            if (SqlErrorKind.isLockConflict(e) && !mustWait) {
                problems.report(item, "it waits for a lock (" + SqlErrorKind.describe(e) + "), and is retried");
                return Outcome.BLOCKED;
            }
            requireConnection(e);
            return giveUp(item, SqlErrorKind.describe(e), isRequired);
        }
    }

    private static void requireConnection(SQLException error) throws SQLException {
        var state = String.valueOf(error.getSQLState());
        if (state.startsWith("08") || state.startsWith("57P")) {
            throw error;
        }
    }

    private Outcome giveUp(CatalogItem item, String reason, boolean isRequired) {
        if (isRequired) {
            throw new JournalException(item.describe() + " is missing and can't be created: " + reason + advice(item)
                    + ", and grant the journal's user all privileges on the new tables");
        }
        problems.report(item, reason + advice(item));
        return item.need() == Need.OPTIONAL ? Outcome.DONE : Outcome.NEEDS_OPERATOR;
    }

    private static String advice(CatalogItem item) {
        return item.kind() == Kind.INDEX ? ". Run " + String.join(" ", item.concurrentBuild()) : RUN_SCRIPT;
    }

    /** Only an SQL view can still differ after its statements have succeeded. */
    private Outcome reportDependents(CatalogItem item, DatabaseConnection connection) throws SQLException {
        var names = connection.queryStrings(SqlView.dependents(item.relation()));
        problems.report(
                item,
                "it keeps its earlier ones for " + String.join(", ", names) + ". Reading a removed or retyped column"
                        + " may fail. Drop the dependents, run PostgresJournal.readModelScript() and recreate them");
        return Outcome.NEEDS_OPERATOR;
    }

    private static Outcome logRepair(CatalogItem item, boolean isStarting) {
        LOG.info("Catalog check: {} was {}", item.describe(), isStarting ? "created" : "repaired");
        return Outcome.DONE;
    }

    private Outcome repairIndexes(DatabaseConnection connection) throws SQLException {
        var outcome = Outcome.DONE;
        for (var item : findMissing(connection)) {
            if (item.kind() == Kind.INDEX) {
                outcome = outcome.and(build(item, connection));
            }
        }
        findMissing(connection);
        return outcome;
    }

    private Outcome build(CatalogItem index, DatabaseConnection connection) throws SQLException {
        if (!migrates) {
            return giveUp(index, MIGRATION_IS_OFF, false);
        } else if (lacksColumns(index, connection.tables()) || isBeingIndexed(index.relation(), connection)) {
            return Outcome.BLOCKED;
        } else if (!findMissing(connection).contains(index)) {
            return Outcome.DONE;
        }
        try {
            ServerTimeouts.runWithout(connection, index.concurrentBuild());
            return findMissing(connection).contains(index) ? Outcome.BLOCKED : logRepair(index, false);
        } catch (SQLException e) {
            requireConnection(e);
            // Nodes that begin at the same moment deadlock, or find each other's index.
            return SqlErrorKind.isLockConflict(e) || "42P07".equals(e.getSQLState())
                    ? Outcome.BLOCKED
                    : giveUp(index, SqlErrorKind.describe(e), false);
        }
    }

    /** An index that another session is building is invalid too, and must not be dropped. */
    private static boolean isBeingIndexed(String table, DatabaseConnection connection) throws SQLException {
        return connection.queryOne("SELECT " + CatalogItem.isBeingIndexed(table), row -> row.getBoolean(1));
    }

    @Override
    public void close() {
        structure.close();
        indexes.close();
    }
}
