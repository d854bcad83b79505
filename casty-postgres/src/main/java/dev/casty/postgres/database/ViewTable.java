package dev.casty.postgres.database;

import dev.casty.spi.ViewColumn;
import dev.casty.spi.ViewType;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The table with the rows of one view. Thread-safe.
 *
 * <p>All versions of a view share the table, so that a query works on every node during a rolling deployment. Columns are
 * only added, and their names end with their type. An actor that is deleted or not listed keeps a row without values, which
 * stops a backfill from restoring an older one.
 */
public final class ViewTable {
    private static final int MAX_NAME_LENGTH = 63;
    private static final int HASH_LENGTH = 8;
    private static final String ROWS = "rows_";

    private static final Map<Class<?>, String> SQL_TYPES = Map.of(
            String.class,
            "text",
            Boolean.class,
            "bool",
            Integer.class,
            "int4",
            Long.class,
            "int8",
            Double.class,
            "float8",
            BigDecimal.class,
            "numeric",
            Instant.class,
            "timestamptz",
            LocalDate.class,
            "date",
            UUID.class,
            "uuid");

    private final ViewType<?, ?> view;
    private final int stateVersion;
    private final String name;
    private final List<Column> columns;

    /** Built once, because nearly every commit needs it. */
    private final String usualUpsert;

    private volatile boolean lacksColumns;

    /**
     * A column of the table.
     *
     * @param name its name in the table
     * @param label its name in the SQL view
     */
    public record Column(String name, String label, String type, boolean isIndexed) {
        /** Returns the expression that converts a text to this column's type. */
        public String from(String text) {
            return text + "::" + type;
        }
    }

    public ViewTable(ViewType<?, ?> view, int stateVersion, Tables tables) {
        this.view = view;
        this.stateVersion = stateVersion;
        name = identifier(view.name(), MAX_NAME_LENGTH - tables.prefix().length() - ROWS.length());
        columns = view.columns().stream().map(ViewTable::column).toList();

        usualUpsert = buildUpsert(false, false);
    }

    private static Column column(ViewColumn column) {
        var type = Objects.requireNonNull(SQL_TYPES.get(column.type()), "type");
        var label = identifier(column.name(), MAX_NAME_LENGTH - type.length() - 1);
        return new Column(label + "_" + type, label, type, column.isIndexed());
    }

    /** Converts a name to snake case. One that is too long or has other characters than ASCII ends with a hash. */
    private static String identifier(String name, int maxLength) {
        var snake = name.replaceAll("([a-z0-9])([A-Z])", "$1_$2")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]", "_");
        return snake.length() <= maxLength && name.matches("[A-Za-z][\\w.-]*")
                ? snake
                : "_" + snake.substring(0, Math.min(snake.length(), maxLength - HASH_LENGTH - 2)) + "_" + hash(name);
    }

    private static String hash(String text) {
        return HexFormat.of().toHexDigits(text.hashCode());
    }

    public ViewType<?, ?> view() {
        return view;
    }

    /** Returns the state version of the view's class. */
    public int stateVersion() {
        return stateVersion;
    }

    public List<Column> columns() {
        return columns;
    }

    /** Returns the table's name without the prefix. */
    public String table() {
        return ROWS + name;
    }

    /** Returns the placeholder for the table in SQL text. */
    public String placeholder() {
        return "{" + table() + "}";
    }

    /** Returns one text for each column, each after a comma. */
    public String each(Function<Column, String> text) {
        return columns.stream().map(column -> ", " + text.apply(column)).collect(Collectors.joining());
    }

    /** Returns the name of the SQL view, without the prefix. */
    public String sqlView() {
        return "view_" + name;
    }

    /** Returns the value of the column {@code version} in the complete rows that this release writes. */
    public int rowVersion() {
        return view.fingerprint(stateVersion);
    }

    /** Returns whether a column was missing at the last check, in which case the view can't be queried or backfilled. */
    public boolean lacksColumns() {
        return lacksColumns;
    }

    public void lacksColumns(boolean lacks) {
        lacksColumns = lacks;
    }

    public List<Column> indexed() {
        return columns.stream().filter(Column::isIndexed).toList();
    }

    /** Returns the name of a column's index, without the prefix. */
    public String index(Column column) {
        return "index_" + hash(name) + hash(column.name());
    }

    /** Returns the statement that creates a column's index. */
    public String createIndex(Column column, Tables tables) {
        return "CREATE INDEX IF NOT EXISTS "
                + Tables.quote(tables.prefix() + index(column)) + " ON " + placeholder() + " (" + column.name()
                + ", key) WHERE listed;\n";
    }

    /**
     * Returns the common table expression with which a batch writes its rows. It takes the {@link #parameters}.
     *
     * @param followsDeletion whether it must run after the batch's deletion of old rows
     */
    public String upsert(boolean mayLackColumns, boolean followsDeletion) {
        return mayLackColumns || followsDeletion ? buildUpsert(mayLackColumns, followsDeletion) : usualUpsert;
    }

    private String buildUpsert(boolean mayLackColumns, boolean followsDeletion) {
        var source = "(SELECT " + arrays() + " FROM batch) s";
        var afterDeletion = followsDeletion ? " WHERE (SELECT count(*) FROM old_" + table() + ") >= 0" : "";
        var onConflict = " ON CONFLICT (key) DO UPDATE SET changed_at = excluded.changed_at, listed = excluded.listed,"
                + " version = ";
        return ", new_" + table() + " AS ("
                + (mayLackColumns
                        ? insertExistingColumns(source) + afterDeletion + onConflict + ~rowVersion()
                        : insert("now()") + " FROM " + source + afterDeletion + onConflict + "excluded.version"
                                + each(column -> column.name() + " = excluded." + column.name()))
                + ")";
    }

    /** Returns the beginning of an insert, and the values of a row {@code s} with the columns of {@link #arrays}. */
    public String insert(String changedAt) {
        return "INSERT INTO " + placeholder() + " (key, changed_at, version, listed" + each(Column::name)
                + ") SELECT s.key, " + changedAt + ", " + rowVersion() + ", s.listed"
                + each(column -> column.from("s." + column.name()));
    }

    /**
     * Returns an insert of rows {@code s} that fills whichever columns exist when it runs, so it is correct both before and
     * after they are added. An incomplete row gets another version, which makes the backfill rewrite it.
     */
    private String insertExistingColumns(String source) {
        var empty = "jsonb_populate_record(NULL::" + placeholder() + ", jsonb_build_object())";
        var version = "CASE WHEN jsonb_exists_all(to_jsonb(" + empty + "), ARRAY ['key'"
                + each(column -> "'" + column.name() + "'") + "]) THEN " + rowVersion() + " ELSE " + ~rowVersion()
                + " END";
        return "INSERT INTO " + placeholder() + " SELECT r.* FROM " + source + ", jsonb_populate_record(NULL::"
                + placeholder() + ", to_jsonb(s) || jsonb_build_object('changed_at', now(), 'version', " + version
                + ")) r";
    }

    /** Returns a select list that takes the {@link #parameters}. */
    public String arrays() {
        return "unnest(?::text[]) AS key, unnest(?::boolean[]) AS listed"
                + each(column -> "unnest(?::text[]) AS " + column.name());
    }

    /** Returns a stored value as the text that {@link Column#from} converts. */
    public static String text(Object value) {
        if (value.equals(LocalDate.MAX) || value.equals(Instant.MAX)) {
            return "infinity";
        }
        return value.equals(LocalDate.MIN) || value.equals(Instant.MIN) ? "-infinity" : value.toString();
    }

    /** Converts rows to one array per column. A null row is that of an actor that is not listed. */
    public List<Object> parameters(List<String> keys, List<? extends @Nullable List<@Nullable Object>> rows) {
        var listed = new boolean[rows.size()];
        var values = new @Nullable String[columns.size()][rows.size()];
        for (int at = 0; at < listed.length; at++) {
            var row = rows.get(at);
            listed[at] = row != null;
            for (int column = 0; row != null && column < values.length; column++) {
                var value = row.get(column);
                values[column][at] = value == null ? null : text(value);
            }
        }
        var parameters = new ArrayList<Object>(List.of(keys.toArray(String[]::new), listed));
        parameters.addAll(Arrays.asList(values));
        return parameters;
    }
}
