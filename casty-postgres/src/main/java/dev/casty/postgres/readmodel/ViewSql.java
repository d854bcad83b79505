package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.ViewTable;
import dev.casty.runtime.storage.readmodel.ViewStore;
import dev.casty.spi.ViewSelection;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the statement for a selection. All values are bound parameters. */
final class ViewSql {
    private final ViewTable table;
    private final ViewSelection selection;
    private final StringBuilder conditions = new StringBuilder("listed");
    private final List<Object> parameters = new ArrayList<>();

    ViewSql(ViewTable table, ViewSelection selection) {
        this.table = table;
        this.selection = selection;
        selection.filters().forEach(this::add);
    }

    private void add(ViewSelection.Filter filter) {
        var column = table.columns().get(filter.column());
        var values = filter.values().stream().map(ViewTable::text).toArray(String[]::new);
        var value = column.from("?::text");
        var condition = switch (filter.operator()) {
            case IS_NULL -> " IS NULL";
            case IN -> values.length == 1 ? " = " + value : " = ANY (" + column.from("?::text[]") + "[])";
            case GREATER -> " > " + value;
            case AT_LEAST -> " >= " + value;
            case LESS -> " < " + value;
            case AT_MOST -> " <= " + value;
        };
        conditions.append(" AND ").append(column.name()).append(condition);
        if (filter.operator() != ViewSelection.Operator.IS_NULL) {
            parameters.add(values.length == 1 ? values[0] : values);
        }
    }

    /**
     * Returns the statements that select the rows after a cursor, in order. A row comparison leaves out nulls, so these need a
     * statement of their own.
     */
    static List<ViewSql> after(ViewTable table, ViewSelection selection, ViewStore.@Nullable Match cursor) {
        var first = new ViewSql(table, selection);
        var beyond = selection.isDescending() ? " < " : " > ";
        if (cursor == null) {
            return List.of(first);
        } else if (selection.sortColumn() < 0) {
            return List.of(first.and("key" + beyond + "?", cursor.key()));
        }
        var column = table.columns().get(selection.sortColumn());
        var value = cursor.sortValue();
        if (value == null) {
            first.and(column.name() + " IS NULL AND key" + beyond + "?", cursor.key());
        } else {
            first.and(
                    "(" + column.name() + ", key)" + beyond + "(" + column.from("?::text") + ", ?)",
                    ViewTable.text(value),
                    cursor.key());
        }
        boolean isFinalPart = (value == null) != selection.isDescending();
        return isFinalPart
                ? List.of(first)
                : List.of(
                        first,
                        new ViewSql(table, selection)
                                .and(column.name() + (value == null ? " IS NOT NULL" : " IS NULL")));
    }

    private ViewSql and(String condition, Object... values) {
        conditions.append(" AND ").append(condition);
        parameters.addAll(List.of(values));
        return this;
    }

    /** Returns the query for the key and all columns. */
    String select(int limit) {
        var direction = selection.isDescending() ? " DESC" : "";
        return "SELECT key" + table.each(ViewTable.Column::name) + " FROM " + table.placeholder() + " WHERE "
                + conditions + " ORDER BY "
                + (selection.sortColumn() < 0
                        ? ""
                        : table.columns().get(selection.sortColumn()).name() + direction + ", ")
                + "key" + direction + " LIMIT " + limit;
    }

    String count() {
        return "SELECT count(*) FROM " + table.placeholder() + " WHERE " + conditions;
    }

    List<Object> parameters() {
        return parameters;
    }
}
