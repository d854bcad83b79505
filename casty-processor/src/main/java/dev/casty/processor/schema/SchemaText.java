package dev.casty.processor.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses and formats the text of a schema file, which has one sorted line per fact. A line that starts with {@code #}
 * is a comment on the next fact, except at the top of the file. Line endings and a byte order mark are preserved.
 */
final class SchemaText {
    private static final String MARK = "\uFEFF";
    private static final String COMMENT = "#";
    private static final List<String> CONFLICT = List.of("<<<<<<<", "|||||||", "=======", ">>>>>>>");

    private static final List<String> HEAD = List.of(
            "# The types that journals and other nodes may hold, one fact per line. Casty's annotation processor"
                    + " updates it.",
            "# In a merge, keep the lines of both sides. Delete a line only when no such data remains anywhere.");

    /** Written below the head. A file without this line is read in the same way. */
    private static final String FORMAT = "# format: 2";

    private final String mark;
    private final String lineEnd;
    private final List<String> head = new ArrayList<>();
    private final List<Line> lines = new ArrayList<>();

    /** A fact with the comments above it. */
    private record Line(List<String> comments, Fact fact) {}

    private SchemaText(String mark, String lineEnd) {
        this.mark = mark;
        this.lineEnd = lineEnd;
    }

    /** Parses a file's text. {@code file} is its name, for error messages. */
    static SchemaText parse(String text, String file) throws SchemaException {
        var parsed = new SchemaText(text.startsWith(MARK) ? MARK : "", text.contains("\r\n") ? "\r\n" : "\n");
        var comments = new ArrayList<String>();
        int number = 0;
        for (var line :
                text.substring(parsed.mark.length()).lines().map(String::strip).toList()) {
            number++;
            if (CONFLICT.stream().anyMatch(line::startsWith)) {
                throw new SchemaException(
                        "there is a merge conflict in line " + number + " of " + file,
                        "keep the lines of both sides, and delete those that begin with <<<<<<<, |||||||, ======= or"
                                + " >>>>>>>");
            } else if (line.startsWith(COMMENT)) {
                if (!line.equals(FORMAT)) {
                    (parsed.lines.isEmpty() ? parsed.head : comments).add(line);
                }
            } else if (!line.isEmpty()) {
                var fact = Fact.parse(line);
                if (fact.isEmpty()) {
                    throw new SchemaException(
                            "line " + number + " of " + file + " is malformed: " + line,
                            "restore the line from version control, or delete it and compile with"
                                    + " -Acasty.schema.update=true");
                }
                parsed.lines.add(new Line(List.copyOf(comments), fact.get()));
                comments.clear();
            }
        }
        return parsed;
    }

    Schema schema() {
        return new Schema(lines.stream().map(Line::fact).toList());
    }

    /** Returns the text of the file with other facts. */
    String with(Schema schema) {
        return Stream.of(
                        (head.isEmpty() ? HEAD : head).stream(),
                        Stream.of(FORMAT),
                        schema.facts().stream().flatMap(this::lines))
                .flatMap(each -> each)
                .collect(Collectors.joining(lineEnd, mark, lineEnd));
    }

    private Stream<String> lines(Fact fact) {
        var comments = lines.stream()
                .filter(each -> each.fact().equals(fact)
                        || (fact.verb() == Verb.HAD
                                && fact.type().equals(each.fact().toString())))
                .flatMap(each -> each.comments().stream())
                .distinct();
        return Stream.concat(comments, Stream.of(fact.toString()));
    }
}
