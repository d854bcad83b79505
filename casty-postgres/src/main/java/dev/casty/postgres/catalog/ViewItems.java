package dev.casty.postgres.catalog;

import static dev.casty.postgres.database.SqlFiles.literal;

import dev.casty.postgres.catalog.CatalogItem.Kind;
import dev.casty.postgres.catalog.CatalogItem.Need;
import dev.casty.postgres.database.Tables;
import dev.casty.postgres.database.ViewTable;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The database objects of one view. Whichever of them has lost its content is marked as incomplete in the transaction that
 * recreates it, so that the backfill covers all actors.
 */
record ViewItems(ViewTable view, Tables tables) {
    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String CREATE = """
        CREATE TABLE IF NOT EXISTS %s (
            key text COLLATE "C" PRIMARY KEY REFERENCES %s ON DELETE CASCADE,
            changed_at timestamptz NOT NULL,
            version integer NOT NULL,
            listed boolean NOT NULL%s
        ) WITH (fillfactor = 80, autovacuum_vacuum_scale_factor = 0.05);
        """;

    /**
     * A backfill skips the rows of the current version, so if there are any, a column was dropped and they must go. The
     * search for them precedes the exclusive lock.
     */
    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String ADD_COLUMNS = """
        IF EXISTS (SELECT FROM %1$s WHERE version = %2$s) THEN
            TRUNCATE %1$s;
            %3$s;
        END IF;
        %3$s AND part = ANY (%4$s) AND part <> ALL (%5$s);
        ALTER TABLE %1$s %6$s;
        """;

    /** The constraint disappears when the actors' table is dropped for a restore, and the rows are then too new. */
    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String ADD_FOREIGN_KEY = """
        TRUNCATE %1$s;
        %2$s;
        ALTER TABLE %1$s ADD FOREIGN KEY (key) REFERENCES %3$s ON DELETE CASCADE;
        """;

    List<CatalogItem> all() {
        return Stream.concat(Stream.of(table(), columns(), foreignKey(), SqlView.of(view, tables)), indexes())
                .toList();
    }

    private String rows() {
        return tables.name(view.table());
    }

    /** Returns a statement, without its semicolon, that marks all parts of the view as incomplete for all actors. */
    String invalidation() {
        return "UPDATE " + tables.name("view") + " SET stale_since = '-infinity', epoch = epoch + 1 WHERE name = "
                + literal(view.view().name());
    }

    private CatalogItem table() {
        var columns = view.columns().stream()
                .map(each -> ",\n    " + definition(each))
                .collect(Collectors.joining());
        var ddl = CREATE.formatted(rows(), tables.name("actor"), columns)
                + indexes().map(CatalogItem::ddl).collect(Collectors.joining())
                + invalidation() + ";\n";
        return CatalogItem.table(Need.REQUIRED, rows(), ddl, List.of(tables.name("actor")));
    }

    private static String definition(ViewTable.Column column) {
        return column.name() + " " + column.type() + (column.type().equals("text") ? " COLLATE \"C\"" : "");
    }

    CatalogItem columns() {
        var names = view.columns().stream().map(ViewTable.Column::name).toList();
        var ddl = ADD_COLUMNS.formatted(
                rows(),
                view.rowVersion(),
                invalidation(),
                CatalogItem.array(names),
                CatalogItem.columnsOf(rows()),
                view.columns().stream()
                        .map(each -> "ADD COLUMN IF NOT EXISTS " + definition(each))
                        .collect(Collectors.joining(", ")));
        return CatalogItem.columns(
                Need.REQUIRED, "a column of the view " + view.view().name(), rows(), names, ddl);
    }

    private CatalogItem foreignKey() {
        var actors = tables.name("actor");
        return new CatalogItem(
                Kind.ALTERATION,
                Need.WANTED,
                "the foreign key of " + rows(),
                rows(),
                "EXISTS (SELECT FROM pg_constraint WHERE conrelid = " + CatalogItem.oid(rows()) + " AND confrelid = "
                        + CatalogItem.oid(actors) + ")",
                ADD_FOREIGN_KEY.formatted(rows(), invalidation(), actors),
                List.of(actors, rows()));
    }

    private Stream<CatalogItem> indexes() {
        return view.indexed().stream()
                .map(each -> CatalogItem.index(
                        Need.WANTED,
                        tables.name(view.index(each)),
                        rows(),
                        tables.expand(view.createIndex(each, tables))));
    }
}
