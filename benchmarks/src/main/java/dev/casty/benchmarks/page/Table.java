package dev.casty.benchmarks.page;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Builds a table of results. */
public final class Table {
    private final List<List<String>> rows = new ArrayList<>();

    /** Creates a table with these column headings. */
    public Table(List<String> headings) {
        row(headings);
    }

    /** Appends a row. */
    public void row(List<String> cells) {
        rows.add(List.copyOf(cells));
    }

    /** Returns a copy whose cells have only their medians and ratios. */
    public Table withoutRanges() {
        var copy = new Table(rows.getFirst());
        rows.stream()
                .skip(1)
                .forEach(cells ->
                        copy.row(cells.stream().map(NumberFormats::withoutRange).toList()));
        return copy;
    }

    /** Returns the table as comma-separated values, without Markdown's emphasis. */
    public String csv() {
        return rows.stream()
                .map(cells -> cells.stream()
                        .map(each -> each.replace("**", "").replace("\"", "\"\""))
                        .collect(joining("\",\"", "\"", "\"\n")))
                .collect(joining());
    }

    /** Returns the Markdown, which ends with a newline. */
    @Override
    public String toString() {
        var lines = new ArrayList<>(rows);
        lines.add(1, Collections.nCopies(rows.getFirst().size(), "---"));
        return lines.stream()
                .map(cells -> "| " + String.join(" | ", cells) + " |\n")
                .collect(joining());
    }
}
