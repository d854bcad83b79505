package dev.casty.benchmarks.page;

import java.util.Collections;
import java.util.List;

/** Builds a Markdown table. */
public final class Table {
    private final StringBuilder text = new StringBuilder();

    /** Creates a table with these column headings. */
    public Table(List<String> headings) {
        row(headings);
        row(Collections.nCopies(headings.size(), "---"));
    }

    /** Appends a row. */
    public void row(List<String> cells) {
        text.append("| ").append(String.join(" | ", cells)).append(" |\n");
    }

    /** Returns the Markdown, which ends with a newline. */
    @Override
    public String toString() {
        return text.toString();
    }
}
