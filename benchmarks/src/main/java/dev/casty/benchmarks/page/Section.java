package dev.casty.benchmarks.page;

/**
 * The section of the results page that one part of the benchmarks produces.
 *
 * @param markdown the text, which ends with a newline
 * @param failures the number of failed measurements
 * @param csv the details that would crowd the page, or an empty string
 */
public record Section(String markdown, int failures, String csv) {
    /** Creates a section without details. */
    public Section(String markdown, int failures) {
        this(markdown, failures, "");
    }

    /** Creates a section that shows a table's medians, and has the whole table as its details. */
    public static Section summarizing(Table table, int failures) {
        return new Section(table.withoutRanges().toString(), failures, table.csv());
    }

    /** Returns a copy with these details. */
    public Section withDetails(String newCsv) {
        return new Section(markdown, failures, newCsv);
    }
}
