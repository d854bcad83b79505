package dev.casty.tests.reports;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The types that a view's column can have, with sample values and the way that the guide says they are compared. */
enum ValueType {
    TEXT(String.class, "String"),
    BOOLEAN(Boolean.class, "boolean"),
    INT(Integer.class, "int"),
    LONG(Long.class, "long"),
    DOUBLE(Double.class, "double"),
    DECIMAL(BigDecimal.class, "BigDecimal"),
    INSTANT(Instant.class, "Instant"),
    DATE(LocalDate.class, "LocalDate"),
    ID(UUID.class, "UUID"),

    /** An enum. The checker represents a constant by its stable name. */
    CONSTANT(String.class, "Tier");

    private static final int MAX_INDEXED_BYTES = 1_000;
    private static final int MAX_TEXT_BYTES = 10_000;
    private static final int MAX_DIGITS = 1_000;

    final Class<?> valueClass;

    /** The type in source code, which is primitive if possible. */
    final String source;

    ValueType(Class<?> valueClass, String source) {
        this.valueClass = valueClass;
        this.source = source;
    }

    /** Returns values that every column of this type must be able to hold. */
    List<Object> samples() {
        return switch (this) {
            case TEXT ->
                List.of("", "Rome", "rome", "Zürich", "NULL", "a\\b\"c'{,}", " \t\n", "\uFFFD", "😀", "é".repeat(500));
            case BOOLEAN -> List.of(true, false);
            case INT -> List.of(0, 7, -1, Integer.MIN_VALUE, Integer.MAX_VALUE);
            case LONG -> List.of(0L, 7L, -1L, Long.MIN_VALUE, Long.MAX_VALUE);
            case DOUBLE -> List.of(0.0, -0.0, 0.1, 1e300, Double.MIN_VALUE, Double.NaN, Double.NEGATIVE_INFINITY);
            case DECIMAL ->
                parsed(BigDecimal::new, "0", "1.5", "1.50", "-0.001", "1E+30", "1E-40", "99999999999999999999.99");
            case INSTANT ->
                parsed(
                        Instant::parse,
                        "1970-01-01T00:00:00Z",
                        "2026-03-29T01:30:00.123456789Z",
                        "1969-12-31T23:59:59.9999999Z",
                        "1582-10-10T12:00:00Z",
                        "0001-01-01T00:00:00Z",
                        "9999-12-31T23:59:59.999999999Z",
                        Instant.MIN.toString(),
                        Instant.MAX.toString());
            case DATE ->
                parsed(
                        LocalDate::parse,
                        "2024-02-29",
                        "1970-01-01",
                        "1582-10-10",
                        "0001-01-01",
                        "9999-12-31",
                        LocalDate.MIN.toString(),
                        LocalDate.MAX.toString());
            case ID ->
                List.of(new UUID(0, 0), new UUID(-1, -1), new UUID(1, -1), new UUID(1, 1), new UUID(Long.MIN_VALUE, 7));
            case CONSTANT -> List.of("BASIC", "GOLD", "SILVER");
        };
    }

    /** Returns values that a state can hold, but a column may not. */
    List<Object> extremes() {
        return switch (this) {
            case TEXT -> List.of("a\0b", "x".repeat(3 * MAX_INDEXED_BYTES), "y".repeat(2 * MAX_TEXT_BYTES));
            case DECIMAL -> List.of(new BigDecimal("1E+2000"));
            case INSTANT -> parsed(Instant::parse, "0000-12-31T23:59:59Z", "+10000-01-01T00:00:00Z");
            case DATE -> parsed(LocalDate::parse, "0000-12-31", "+10000-01-01");
            default -> List.of();
        };
    }

    private static List<Object> parsed(Function<String, Object> parser, String... texts) {
        return Stream.of(texts).map(parser).toList();
    }

    boolean fitsColumn(@Nullable Object value, boolean isIndexed) {
        return switch (value) {
            case null -> true;
            case String text ->
                text.indexOf(0) < 0 && text.getBytes(UTF_8).length <= (isIndexed ? MAX_INDEXED_BYTES : MAX_TEXT_BYTES);
            case BigDecimal number -> Math.abs(number.scale()) < MAX_DIGITS;
            default -> !extremes().contains(value);
        };
    }

    /** Returns the value of a field that was never assigned. */
    @Nullable
    Object initialValue() {
        return switch (this) {
            case BOOLEAN -> false;
            case INT -> 0;
            case LONG -> 0L;
            case DOUBLE -> 0.0;
            default -> null;
        };
    }

    /** Returns the suffixes of a query's methods for less than, at most, at least and greater than, if the type has them. */
    List<String> rangeMethods() {
        return switch (this) {
            case TEXT, INT, LONG, DOUBLE, DECIMAL -> List.of("LessThan", "AtMost", "AtLeast", "GreaterThan");
            case INSTANT, DATE -> List.of("Before", "OnOrBefore", "OnOrAfter", "After");
            case BOOLEAN, ID, CONSTANT -> List.of();
        };
    }

    /** Removes the differences that a column doesn't keep. */
    static @Nullable Object normalized(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Double number -> number + 0.0;
            case BigDecimal number -> number.stripTrailingZeros();
            case Instant time when !time.equals(Instant.MAX) -> time.truncatedTo(ChronoUnit.MICROS);
            default -> value;
        };
    }

    /** Compares normalized values of one type. Null sorts last. */
    @SuppressWarnings("unchecked")
    static int compare(@Nullable Object left, @Nullable Object right) {
        if (left == null || right == null) {
            return Boolean.compare(left == null, right == null);
        } else if (left instanceof String || left instanceof UUID) {
            return Arrays.compareUnsigned(
                    left.toString().getBytes(UTF_8), right.toString().getBytes(UTF_8));
        }
        return ((Comparable<Object>) left).compareTo(right);
    }
}
