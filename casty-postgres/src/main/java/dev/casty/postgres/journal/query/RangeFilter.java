package dev.casty.postgres.journal.query;

import dev.casty.journal.SharedJournal;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A selection of actor rows by range, as an SQL condition. */
public final class RangeFilter {
    public static final RangeFilter ALL = new RangeFilter("true", key -> true);

    /** The rows that belong to no range. */
    public static final RangeFilter NONE = new RangeFilter("range IS NULL", key -> true);

    private final String condition;
    private final Predicate<String> withoutRange;
    private final Object[] parameters;

    private RangeFilter(String condition, Predicate<String> withoutRange, Object... parameters) {
        this.condition = condition;
        this.withoutRange = withoutRange;
        this.parameters = parameters;
    }

    public static RangeFilter of(Set<Integer> ranges) {
        return new RangeFilter(
                "range = ANY (?)",
                key -> ranges.contains(SharedJournal.rangeOf(key)),
                ranges.stream().mapToInt(each -> each).toArray());
    }

    String condition() {
        return condition;
    }

    /** Returns a condition that also selects all rows without a range, for {@link #includesWithoutRange} to judge. */
    String conditionOrNoRange() {
        return "(" + condition + " OR range IS NULL)";
    }

    /** Returns whether the selection includes a key whose row has no range, like those of a single process. */
    boolean includesWithoutRange(String key) {
        return withoutRange.test(key);
    }

    /** Returns the parameters of the condition, followed by the given ones. */
    Object[] parametersBefore(Object... others) {
        return Stream.concat(Stream.of(parameters), Stream.of(others)).toArray();
    }
}
