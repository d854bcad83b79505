package dev.casty.tests.reports;

import dev.casty.tests.workflows.Dice;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Derives a view from a seed, and applies a release's changes to it. */
final class ViewGenerator {
    static final String ADDED_FIELD = "extra";

    private ViewGenerator() {}

    static ViewShape generate(long seed, List<Field> fields, Set<Change> changes) {
        var dice = new Dice(seed);
        boolean isRaised = changes.contains(Change.RAISES_VIEW_VERSION);
        boolean changesListing = dice.oneIn(2) && isRaised;
        int period = dice.oneOf(List.of(3, 5, 1_000)) + (changesListing ? 1 : 0);
        boolean returnsOptional = dice.oneIn(2);
        var levels = List.of(changes.contains(Change.RENAMES_ROW_CONSTANT) ? "TOP" : "HIGH", "LOW");
        var columns = new ArrayList<Column>();
        for (var each : columns(fields, changes, levels)) {
            columns.add(each.indexed(
                    new Dice(seed + each.name().hashCode()).oneIn(3) == changes.contains(Change.CHANGES_INDEXES)));
        }
        return new ViewShape(List.copyOf(columns), isRaised ? 2 : 1, period, returnsOptional, levels);
    }

    private static List<Column> columns(List<Field> fields, Set<Change> changes, List<String> levels) {
        int unit = ReleaseShape.unitAfter(changes);
        int factor = changes.contains(Change.RAISES_VIEW_VERSION) ? 3 : 2;
        var columns = new ArrayList<>(List.of(
                Column.of("owner", ValueType.TEXT, "owner", Account::key),
                Column.of("balance", ValueType.LONG, "balance", account -> account.cents() / unit),
                Column.of("email", ValueType.TEXT, "email", Account::email)
                        .named(changes.contains(Change.RENAMES_COLUMN) ? "mailAddress" : "email"),
                changes.contains(Change.CHANGES_COLUMN_TYPE)
                        ? Column.of(
                                "points",
                                ValueType.TEXT,
                                "\"\" + changes * " + factor,
                                account -> "" + account.changes() * factor)
                        : Column.of(
                                "points", ValueType.INT, "changes * " + factor, account -> account.changes() * factor),
                new Column(
                        "level",
                        ValueType.CONSTANT,
                        "Level",
                        false,
                        "Level.values()[changes % 2]",
                        account -> levels.get(account.changes() % 2))));
        for (int at = 0; at < fields.size(); at++) {
            boolean isRemoved = at == 0 && changes.contains(Change.REMOVES_COLUMN);
            boolean isMissing = at == 1 && !changes.contains(Change.ADDS_COLUMN_OF_OLD_FIELD);
            if (!isRemoved && !isMissing) {
                columns.add(Column.of(fields.get(at)));
            }
        }
        if (changes.contains(Change.ADDS_COMPONENTS)) {
            columns.add(2, Column.of("phone", ValueType.TEXT, "phone", Account::phone));
        }
        return columns;
    }
}
