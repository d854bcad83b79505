package dev.casty.postgres.journal.query;

import dev.casty.journal.SharedJournal;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A selection of actor rows by range, as an SQL condition. */
public final class RangeFilter {
    /** Stands for the rows without a range in {@link #ids}. */
    private static final int NO_RANGE = -1;
    /** Stands for all rows in {@link #ids}. */
    private static final int ANY_RANGE = -2;

    public static final RangeFilter ALL = new RangeFilter(Set.of(ANY_RANGE), "true", key -> true);

    /** The rows that belong to no range. */
    public static final RangeFilter NONE = new RangeFilter(Set.of(NO_RANGE), "range IS NULL", key -> true);

    private final Set<Integer> ids;
    private final String condition;
    private final Predicate<String> withoutRange;
    private final Object[] parameters;

    private RangeFilter(Set<Integer> ids, String condition, Predicate<String> withoutRange, Object... parameters) {
        this.ids = ids;
        this.condition = condition;
        this.withoutRange = withoutRange;
        this.parameters = parameters;
    }

    public static RangeFilter of(Set<Integer> ranges) {
        return new RangeFilter(
                ranges,
                "range = ANY (?)",
                key -> ranges.contains(SharedJournal.rangeOf(key)),
                ranges.stream().mapToInt(each -> each).toArray());
    }

    /** Returns the ranges, or a number that identifies a selection which doesn't consist of ranges. */
    Set<Integer> ids() {
        return ids;
    }

    /** Returns whether the selection includes a range, which is -1 for a key that has none. */
    boolean includes(int range) {
        return this == ALL || ids.contains(range);
    }

    /** Returns the selection without some of its ranges, which must leave at least one of its {@link #ids}. */
    RangeFilter without(Set<Integer> others) {
        return ids.size() == 1
                ? this
                : of(ids.stream().filter(each -> !others.contains(each)).collect(Collectors.toSet()));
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
