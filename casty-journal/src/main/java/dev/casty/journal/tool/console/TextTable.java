package dev.casty.journal.tool.console;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** Prints rows of text in aligned columns, under a header line. */
public final class TextTable {
    private static final String GAP = "  ";

    private final List<String[]> rows = new ArrayList<>();

    /** Creates a table. A title that starts with a space makes its column right-aligned. */
    public TextTable(String... titles) {
        rows.add(titles);
    }

    public void add(String... row) {
        rows.add(row);
    }

    public void print(PrintStream out) {
        int[] widths = new int[rows.getFirst().length];
        for (var row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row[i].strip().length());
            }
        }
        for (var row : rows) {
            var line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                line.append(i == 0 ? "" : GAP).append(cell(i, row[i].strip(), widths[i]));
            }
            out.println(line.toString().stripTrailing());
        }
    }

    private String cell(int column, String text, int width) {
        var blanks = " ".repeat(width - text.length());
        return rows.getFirst()[column].startsWith(" ") ? blanks + text : text + blanks;
    }
}
