package dev.casty.postgres.catalog;

import static dev.casty.postgres.database.SqlFiles.literal;

import dev.casty.postgres.catalog.CatalogItem.Kind;
import dev.casty.postgres.catalog.CatalogItem.Need;
import dev.casty.postgres.database.ReadModelTables;
import dev.casty.postgres.database.SqlFiles;
import dev.casty.postgres.database.Tables;
import dev.casty.postgres.migration.Scripts;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Generates one atomic statement that creates the missing items, and locks nothing if there are none. {@code IF NOT EXISTS}
 * alone wouldn't do, because PostgreSQL takes the lock before it checks.
 */
public final class CatalogScript {
    /** An index on a table of this size takes about a second to build, during which writers wait. */
    private static final long MAX_INDEXED_BYTES = 64 << 20;

    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String SCRIPT = """
        DECLARE
            earlier_timeout text := current_setting('lock_timeout');
            being_indexed text[] := '{}';
        BEGIN
            -- Waiting for these locks blocks no writer, and cancels an autovacuum.
            SET LOCAL lock_timeout = '3s';
            PERFORM pg_advisory_xact_lock(hashtext('casty:' || %s));
        %s
            -- Writers queue behind the following statements while they wait for a lock, so they must give up quickly.
            SET LOCAL lock_timeout = '250ms';
        %s
            PERFORM set_config('lock_timeout', earlier_timeout, true);
        END
        """;

    /**
     * A concurrent build holds the table's lock while it waits for older snapshots, such as the script's, so waiting for it
     * would deadlock. The handler covers a build that gets the lock after the check.
     */
    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String LOCK_UNLESS_BEING_INDEXED = """
        BEGIN
            IF %1$s THEN
                being_indexed := array_append(being_indexed, %2$s);
            ELSE
                %3$s
            END IF;
        EXCEPTION WHEN deadlock_detected OR lock_not_available THEN
            PERFORM pg_stat_clear_snapshot();
            IF NOT %1$s THEN
                RAISE;
            END IF;
            being_indexed := array_append(being_indexed, %2$s);
        END;
        """;

    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String BUILD_OR_WARN = """
        IF %s = ANY (being_indexed) THEN
            RAISE WARNING USING MESSAGE = %s;
        ELSIF pg_relation_size(%s) > %s THEN
            RAISE WARNING USING MESSAGE = %s;
        ELSE
            DROP INDEX IF EXISTS %s;
            %s
        END IF;
        """;

    private CatalogScript() {}

    /** Returns the script for a program's views and event log, which is empty if it has neither. */
    public static String readModels(ReadModelTables models, Tables tables) {
        return of(readModelItems(models, tables), tables);
    }

    /** Returns the script for the outbox table. */
    public static String outbox(Tables tables) {
        return of(ShippedItems.of(Scripts.OUTBOX, tables, _ -> Need.OPTIONAL), tables);
    }

    /** Returns the items in the order in which they must be created. */
    static List<CatalogItem> readModelItems(ReadModelTables models, Tables tables) {
        var required = models.tables().stream().map(tables::name).toList();
        var items = new ArrayList<CatalogItem>();
        for (var file : models.files()) {
            items.addAll(
                    ShippedItems.of(file, tables, table -> required.contains(table) ? Need.REQUIRED : Need.OPTIONAL));
        }
        models.views().values().forEach(each -> items.addAll(new ViewItems(each, tables).all()));
        return items;
    }

    static String of(List<CatalogItem> items, Tables tables) {
        if (items.isEmpty()) {
            return "";
        }
        return SqlFiles.block(SCRIPT.formatted(
                tables.schema().isEmpty() ? "current_schema()" : literal(tables.schema()),
                items.stream().map(CatalogScript::lock).collect(Collectors.joining()),
                items.stream().map(CatalogScript::create).collect(Collectors.joining())));
    }

    private static String lock(CatalogItem item) {
        return item.locks().stream()
                .map(table -> when("NOT " + item.isPresent() + " AND " + CatalogItem.exists(table), lock(item, table)))
                .collect(Collectors.joining());
    }

    private static String lock(CatalogItem item, String table) {
        var lock = "LOCK TABLE " + table + " IN SHARE UPDATE EXCLUSIVE MODE;";
        return item.kind() == Kind.INDEX
                ? LOCK_UNLESS_BEING_INDEXED.formatted(
                        CatalogItem.isBeingIndexedConcurrently(table), literal(table), lock)
                : lock;
    }

    private static String create(CatalogItem item) {
        return when("NOT " + item.isPresent(), item.kind() == Kind.INDEX ? buildOrWarn(item) : item.ddl());
    }

    private static String buildOrWarn(CatalogItem index) {
        var statements = String.join(" ", index.concurrentBuild());
        var isBusy = "Another session is building an index on " + index.relation() + ". If " + index.name()
                + " is missing or invalid afterward, run, outside of a transaction: " + statements;
        var isLarge = "Building an index on " + index.relation()
                + " would block writers. Run, outside of a transaction: " + statements;
        return BUILD_OR_WARN.formatted(
                literal(index.relation()),
                literal(isBusy),
                CatalogItem.oid(index.relation()),
                MAX_INDEXED_BYTES,
                literal(isLarge),
                index.name(),
                index.ddl().strip());
    }

    private static String when(String condition, String statements) {
        return ("IF " + condition + " THEN\n" + statements.indent(4) + "END IF;").indent(4);
    }
}
