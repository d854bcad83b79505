package dev.casty.postgres.journal.query;

import java.util.Set;
import java.util.stream.Stream;

/** A selection of actor rows by range, as an SQL condition. */
public final class RangeFilter {
    public static final RangeFilter ALL = new RangeFilter("true");

    /** The rows that belong to no range. */
    public static final RangeFilter NONE = new RangeFilter("range IS NULL");

    private final String condition;
    private final Object[] parameters;

    private RangeFilter(String condition, Object... parameters) {
        this.condition = condition;
        this.parameters = parameters;
    }

    public static RangeFilter of(Set<Integer> ranges) {
        return new RangeFilter(
                "range = ANY (?)", ranges.stream().mapToInt(each -> each).toArray());
    }

    String condition() {
        return condition;
    }

    /** Returns the parameters of the condition, followed by the given ones. */
    Object[] parametersBefore(Object... others) {
        return Stream.concat(Stream.of(parameters), Stream.of(others)).toArray();
    }
}
