package dev.casty.spi;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A component of a view's row. It converts values to a stored form that every journal holds and compares in the same
 * way, which is the way of PostgreSQL. Immutable.
 *
 * @since 0.1.0
 */
public final class ViewColumn {
    private static final int MAX_INDEXED_BYTES = 1_000;
    private static final int MAX_TEXT_BYTES = 10_000;
    private static final int MAX_DIGITS = 1_000;
    private static final LocalDate FIRST_DAY = LocalDate.of(1, 1, 1);
    private static final LocalDate LAST_DAY = LocalDate.of(9999, 12, 31);
    private static final long SECONDS_PER_DAY = 86_400;

    private final String name;
    private final Class<?> type;
    private final boolean isIndexed;
    private final List<?> constants;
    private final List<String> constantNames;

    private ViewColumn(String name, Class<?> type, boolean isIndexed, List<?> constants, List<String> constantNames) {
        this.name = name;
        this.type = type;
        this.isIndexed = isIndexed;
        this.constants = constants;
        this.constantNames = constantNames;
    }

    /** Creates a column whose values have a boxed type, or another supported class of the JDK. */
    public static ViewColumn of(String name, Class<?> type, boolean isIndexed) {
        return new ViewColumn(name, type, isIndexed, List.of(), List.of());
    }

    /** Creates a column that stores the stable names of an enum's constants. */
    public static ViewColumn ofEnum(String name, Object[] constants, boolean isIndexed, String... stableNames) {
        return new ViewColumn(name, String.class, isIndexed, List.of(constants), List.of(stableNames));
    }

    /** Returns the component's stable name. */
    public String name() {
        return name;
    }

    /** Returns the class of the stored values. */
    public Class<?> type() {
        return type;
    }

    /** Returns whether queries can filter and sort by this column. */
    public boolean isIndexed() {
        return isIndexed;
    }

    /** Returns the stable names of the constants, or an empty list if the component is not an enum. */
    public List<String> constantNames() {
        return constantNames;
    }

    /**
     * Returns the stored form of a component's value.
     *
     * @throws IllegalArgumentException if the value can't be stored; the message doesn't contain it
     */
    @SuppressWarnings("EnumOrdinal") // only an index into the stable names
    public @Nullable Object store(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Enum<?> constant -> constantNames.get(constant.ordinal());
            case String text -> checked(text);
            case Double number -> number == 0 ? 0.0 : number;
            case BigDecimal number -> checked(number);
            case LocalDate day when day.equals(LocalDate.MIN) || day.equals(LocalDate.MAX) -> day;
            case LocalDate day -> requireYear(day.toEpochDay(), day);
            case Instant time when time.equals(Instant.MIN) || time.equals(Instant.MAX) -> time;
            case Instant time ->
                requireYear(Math.floorDiv(time.getEpochSecond(), SECONDS_PER_DAY), time.truncatedTo(ChronoUnit.MICROS));
            default -> value;
        };
    }

    /** Returns whether a component's value can be {@linkplain #store stored}. */
    public boolean fits(Object value) {
        try {
            store(value);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private String checked(String text) {
        int max = isIndexed ? MAX_INDEXED_BYTES : MAX_TEXT_BYTES;
        if (text.indexOf(0) >= 0 || KeyWriter.hasUnpairedSurrogate(text)) {
            throw invalid("must not contain U+0000 or an unpaired surrogate");
        } else if (text.length() > max / 3 && text.getBytes(StandardCharsets.UTF_8).length > max) {
            throw invalid("must have at most " + max + " bytes in UTF-8");
        }
        return text;
    }

    private BigDecimal checked(BigDecimal number) {
        if (number.precision() + Math.abs((long) number.scale()) > MAX_DIGITS) {
            throw invalid("must have at most " + MAX_DIGITS + " digits");
        }
        return number.scale() < 0 ? number.setScale(0) : number;
    }

    private Object requireYear(long epochDay, Object value) {
        if (epochDay < FIRST_DAY.toEpochDay() || epochDay > LAST_DAY.toEpochDay()) {
            throw invalid("must be within the years 1 to 9999, or be MIN or MAX");
        }
        return value;
    }

    private IllegalArgumentException invalid(String rule) {
        return new IllegalArgumentException("a value of the view column " + name + " " + rule);
    }

    /** Returns the component's value for a stored one. */
    public @Nullable Object load(@Nullable Object stored) {
        return stored == null || constants.isEmpty() ? stored : constants.get(constantNames.indexOf((String) stored));
    }

    /** Returns a description that differs between columns whose stored values may differ in meaning. */
    @Override
    public String toString() {
        return name + ":" + type.getSimpleName() + constantNames;
    }
}
