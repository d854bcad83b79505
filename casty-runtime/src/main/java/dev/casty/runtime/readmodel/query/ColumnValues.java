package dev.casty.runtime.readmodel.query;

import dev.casty.spi.ViewColumn;
import dev.casty.spi.ViewSelection;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Compares and parses the {@linkplain ViewColumn#store stored values} of views, as PostgreSQL does. */
final class ColumnValues {
    private ColumnValues() {}

    /** Null is the greatest value. */
    @SuppressWarnings("unchecked") // the values of a column have one comparable class
    static int compare(@Nullable Object first, @Nullable Object second) {
        if (first == null || second == null) {
            return Boolean.compare(first == null, second == null);
        }
        return switch (first) {
            case String text -> compareCodePoints(text, (String) second);
            case UUID id -> id.toString().compareTo(second.toString());
            default -> ((Comparable<Object>) first).compareTo(second);
        };
    }

    private static int compareCodePoints(String first, String second) {
        int length = Math.min(first.length(), second.length());
        for (int at = 0; at < length; at++) {
            if (first.charAt(at) != second.charAt(at)) {
                return Integer.compare(first.codePointAt(at), second.codePointAt(at));
            }
        }
        return Integer.compare(first.length(), second.length());
    }

    /** Parses the result of a stored value's {@code toString}. */
    static @Nullable Object parse(ViewColumn column, String text) {
        return column.store(
                switch (column.type().getSimpleName()) {
                    case "Boolean" -> Boolean.valueOf(text);
                    case "Integer" -> Integer.valueOf(text);
                    case "Long" -> Long.valueOf(text);
                    case "Double" -> Double.valueOf(text);
                    case "BigDecimal" -> new BigDecimal(text);
                    case "Instant" -> Instant.parse(text);
                    case "LocalDate" -> LocalDate.parse(text);
                    case "UUID" -> UUID.fromString(text);
                    default -> text;
                });
    }

    static boolean matches(ViewSelection.Filter filter, @Nullable Object value) {
        return value == null
                ? filter.operator() == ViewSelection.Operator.IS_NULL
                : filter.values().stream().anyMatch(bound -> accepts(filter.operator(), compare(value, bound)));
    }

    private static boolean accepts(ViewSelection.Operator operator, int comparison) {
        return switch (operator) {
            case IS_NULL -> false;
            case IN -> comparison == 0;
            case GREATER -> comparison > 0;
            case AT_LEAST -> comparison >= 0;
            case LESS -> comparison < 0;
            case AT_MOST -> comparison <= 0;
        };
    }
}
