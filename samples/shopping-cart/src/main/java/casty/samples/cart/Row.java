package casty.samples.cart;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldModifiers;
import de.siegmar.fastcsv.reader.NamedCsvRecord;
import de.siegmar.fastcsv.reader.NamedCsvRecordHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A row of a CSV file.
 *
 * @param place the file name and line number, such as {@code orders.csv:12}
 */
record Row(String place, NamedCsvRecord cells) {
    /**
     * Reads the rows below the header.
     *
     * @throws UnreadableException unless the file is comma-separated UTF-8, with a header that has these columns
     */
    static List<Row> readAll(Path file, List<String> columns) throws UnreadableException {
        var handler = NamedCsvRecordHandler.of(
                with -> with.returnHeader(true).allowDuplicateHeaderFields(true).fieldModifier(FieldModifiers.STRIP));
        var rows = new ArrayList<Row>();
        try {
            for (var cells : CsvReader.builder().allowUnclosedQuote(false).build(handler, contentOf(file))) {
                var row = new Row(file.getFileName() + ":" + cells.getStartingLineNumber(), cells);
                row.checkFormat(columns);
                rows.add(row);
            }
        } catch (CsvParseException e) {
            // The message gives the line, which FastCSV may call the record's number.
            throw new UnreadableException(file.getFileName() + ": " + e.getMessage());
        }
        if (rows.isEmpty()) {
            throw new UnreadableException(file.getFileName() + ":1: the file is empty");
        }
        return rows.subList(1, rows.size());
    }

    private static String contentOf(Path file) throws UnreadableException {
        try {
            // FastCSV's own handling of byte order marks would also accept UTF-16 and UTF-32.
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).replaceFirst("^\uFEFF", "");
        } catch (NoSuchFileException _) {
            throw new UnreadableException("There is no file " + file.toAbsolutePath());
        } catch (IOException e) {
            throw new UnreadableException(file.toAbsolutePath() + " cannot be read: " + e);
        }
    }

    private void checkFormat(List<String> columns) throws UnreadableException {
        // The decoder replaces invalid bytes with U+FFFD, and reads half of the bytes of UTF-16 as zeros.
        if (cells.getFields().stream().anyMatch(cell -> cell.contains("\uFFFD") || cell.contains("\0"))) {
            throw unreadable("this line is not UTF-8; save the file as CSV in UTF-8");
        } else if (columns.stream().anyMatch(column -> Collections.frequency(cells.getHeader(), column) != 1)) {
            throw unreadable("the first line must name the columns " + String.join(",", columns)
                    + " once each, separated by commas, but is '" + String.join(",", cells.getHeader()) + "'");
        }
    }

    /** Returns the cell's text, which must not be empty. */
    String text(String column) throws UnreadableException {
        var text = cells.getField(column);
        if (text.isEmpty()) {
            throw unreadable("there is no " + column + "; write one");
        }
        return text;
    }

    /** Returns the cell's text, which must match a regular expression. */
    String matching(String column, String regex, String remedy) throws UnreadableException {
        var text = text(column);
        if (!text.matches(regex)) {
            throw wrong(column, remedy);
        }
        return text;
    }

    /** Creates an exception that reports an invalid cell and how to fix it. */
    UnreadableException wrong(String column, String remedy) {
        return unreadable("the " + column + " is '" + cells.getField(column) + "'; " + remedy);
    }

    private UnreadableException unreadable(String reason) {
        return new UnreadableException(place + ": " + reason);
    }
}
