package dev.casty.spi;

import java.util.List;

/**
 * The filters and the order of a query on a view.
 *
 * @param filters the conditions that a row must all meet
 * @param sortColumn the number of the column to sort by before the actor's name, or -1 to sort by name alone
 * @param isDescending whether the order is reversed. Nulls are greater than all other values
 * @since 0.1.0
 */
public record ViewSelection(List<Filter> filters, int sortColumn, boolean isDescending) {
    /** Selects all rows, ordered by name. */
    public static final ViewSelection ALL = new ViewSelection(List.of(), -1, false);

    /** The comparison of a filter. A null matches only {@link #IS_NULL}. */
    public enum Operator {
        IS_NULL,
        IN,
        GREATER,
        AT_LEAST,
        LESS,
        AT_MOST
    }

    /**
     * One condition.
     *
     * @param column the column's number
     * @param operator the comparison
     * @param values stored values: none for {@code IS_NULL}, any number for {@code IN}, and otherwise one
     */
    public record Filter(int column, Operator operator, List<Object> values) {}
}
