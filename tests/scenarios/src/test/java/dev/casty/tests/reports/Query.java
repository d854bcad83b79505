package dev.casty.tests.reports;

import dev.casty.spi.ViewQuery;
import dev.casty.tests.workflows.Dice;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A query on a view, in the form for Casty and in the form for the model.
 *
 * @param order the order of the rows, apart from ties
 */
record Query(
        String text,
        ViewQuery<?, ?> query,
        Predicate<List<@Nullable Object>> filter,
        Comparator<List<@Nullable Object>> order) {
    private static final List<IntPredicate> RANGES =
            List.of(sign -> sign < 0, sign -> sign <= 0, sign -> sign >= 0, sign -> sign > 0);

    static Query all(Client client) {
        return new Query("view()", client.view(), row -> true, (left, right) -> 0);
    }

    /** Adds a filter on a column, whose bound is taken from one of the rows, or is a sample. */
    Query filtered(Client client, ViewShape view, int at, List<List<@Nullable Object>> rows, Dice dice) {
        var column = view.columns().get(at);
        var samples = column.source().equals("Level")
                ? List.<Object>copyOf(view.levels())
                : column.type().samples();
        var sample = dice.oneOf(samples);
        var value = rows.isEmpty() || dice.oneIn(4) ? sample : dice.oneOf(rows).get(at);
        var bound = ValueType.normalized(value);
        var ranges = column.type().rangeMethods();
        if (value != null && !ranges.isEmpty() && dice.oneIn(2)) {
            int range = dice.between(0, ranges.size() - 1);
            return with(
                    client,
                    column,
                    ranges.get(range),
                    value,
                    row -> row.get(at) != null && RANGES.get(range).test(ValueType.compare(row.get(at), bound)));
        } else if (value != null && dice.oneIn(3)) {
            var other = ValueType.normalized(sample);
            return with(
                    client,
                    column,
                    "In",
                    List.of(value, sample),
                    row -> Objects.equals(row.get(at), bound) || Objects.equals(row.get(at), other));
        }
        return with(client, column, "", value, row -> Objects.equals(row.get(at), bound));
    }

    private Query with(
            Client client,
            Column column,
            String suffix,
            @Nullable Object argument,
            Predicate<List<@Nullable Object>> condition) {
        return new Query(
                text + "." + column.name() + suffix + "(" + Violation.brief(argument) + ")",
                client.filter(query, column, suffix, argument),
                filter.and(condition),
                order);
    }

    Query ordered(ViewShape view, int at, boolean isDescending) {
        var method = "orderBy" + Field.capitalized(view.columns().get(at).name()) + (isDescending ? "Descending" : "");
        Comparator<List<@Nullable Object>> ascending = (left, right) -> ValueType.compare(left.get(at), right.get(at));
        return new Query(
                text + "." + method + "()",
                Client.refine(query, method),
                filter,
                isDescending ? ascending.reversed() : ascending);
    }
}
