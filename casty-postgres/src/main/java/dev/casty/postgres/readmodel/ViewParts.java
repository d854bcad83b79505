package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.ViewTable;
import dev.casty.postgres.readmodel.ViewRegistry.Part;
import dev.casty.spi.ViewSelection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Names the parts of a view in the {@link ViewRegistry}, and decides which of them a query depends on. Immutable.
 *
 * <p>A query needs the rows and its columns to exist, and their values to mean what they mean in this release. That is so if
 * all rows have this release's fingerprint ({@code #HASH}). While a release with another record runs, it is enough that both
 * agree on the view and state versions ({@code =VIEW.STATE}), and on the enum constants of the query's columns
 * ({@code COLUMN=HASH}). Rows whose meaning was never recorded are stale, so a backfill rewrites them once.
 */
final class ViewParts {
    private final ViewTable table;
    private final String fingerprint;
    private final List<String> allColumns;
    private final ViewRegistry.Subject subject;

    ViewParts(ViewTable table) {
        this.table = table;
        fingerprint = "#" + table.rowVersion();
        allColumns = existence(all());
        subject = new ViewRegistry.Subject(
                table.view().name(),
                Stream.of(List.of(fingerprint), allColumns, meanings(all()))
                        .flatMap(List::stream)
                        .toList());
    }

    ViewRegistry.Subject subject() {
        return subject;
    }

    private int[] all() {
        return IntStream.range(0, table.columns().size()).toArray();
    }

    private List<String> existence(int[] columns) {
        return Stream.concat(Stream.of(ViewRegistry.ROWS), IntStream.of(columns).mapToObj(this::name))
                .toList();
    }

    /** Every text column has such a part, because a string may become an enum. */
    private List<String> meanings(int[] columns) {
        var definitions = table.view().columns();
        return Stream.concat(
                        Stream.of("=" + table.view().meaning(table.stateVersion())),
                        IntStream.of(columns)
                                .filter(each -> definitions.get(each).type() == String.class)
                                .mapToObj(each -> name(each) + "="
                                        + definitions.get(each).constantNames().stream()
                                                .sorted()
                                                .toList()
                                                .hashCode()))
                .toList();
    }

    private String name(int column) {
        return table.columns().get(column).name();
    }

    /** Returns whether every stored value is the one that this release would compute. */
    boolean isComplete(List<Part> status) {
        return all(status, allColumns, Part::isReady) && all(status, List.of(fingerprint), Part::isReady);
    }

    /** Returns whether the parts that a query's filters and order depend on meet a condition. */
    boolean suffice(List<Part> status, ViewSelection selection, Predicate<Part> condition) {
        return exist(status, selection, condition)
                && (all(status, List.of(fingerprint), condition)
                        || all(status, meanings(columns(selection)), condition));
    }

    /** Like {@link #suffice}, but whatever the values mean. */
    boolean exist(List<Part> status, ViewSelection selection, Predicate<Part> condition) {
        return all(status, existence(columns(selection)), condition);
    }

    /** Returns the columns of a query's filters and order. */
    private static int[] columns(ViewSelection selection) {
        return IntStream.concat(
                        IntStream.of(selection.sortColumn()),
                        selection.filters().stream().mapToInt(ViewSelection.Filter::column))
                .filter(each -> each >= 0)
                .distinct()
                .toArray();
    }

    /** A part that is not registered counts as one that has never been backfilled. */
    private static boolean all(List<Part> status, List<String> names, Predicate<Part> condition) {
        return names.stream()
                .map(name -> status.stream()
                        .filter(each -> each.name().equals(name))
                        .findFirst()
                        .orElseGet(() -> new Part(name, Backfill.EVER, 0, false)))
                .allMatch(condition);
    }
}
