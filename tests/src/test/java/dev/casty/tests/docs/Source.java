package dev.casty.tests.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A source file with uniquely named regions, which may be nested. A region runs from {@code // region name} to
 * {@code // endregion name}; YAML uses {@code #} instead of the slashes, and XML uses its own comments.
 */
final class Source {
    /** The root of the checkout, given that tests run in a module's directory. */
    static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private static final String WITH_IMPORTS = " with imports";
    private static final Pattern IMPORT = Pattern.compile("import (?:static )?[\\w.]+\\.(\\w+);?");

    private final String path;
    private final List<String> lines;

    private Source(String path, List<String> lines) {
        this.path = path;
        this.lines = lines;
    }

    static Source read(String path) throws IOException {
        var file = ROOT.resolve(path);
        if (!Files.isRegularFile(file)) {
            throw new AssertionError("there is no " + path);
        }
        return new Source(path, Files.readAllLines(file));
    }

    /**
     * Returns the lines for a marker {@code path}, {@code path#region} or {@code path#region with imports}, unindented
     * and without region comments.
     */
    static List<String> snippet(String marker) throws IOException {
        var hash = marker.indexOf('#');
        if (hash < 0) {
            return withoutMarks(read(marker).lines);
        }
        var source = read(marker.substring(0, hash));
        var code = source.region(marker.substring(hash + 1).replace(WITH_IMPORTS, ""));
        return marker.endsWith(WITH_IMPORTS) ? source.withImports(code) : code;
    }

    /** Prepends those of the file's imports that the code uses. */
    private List<String> withImports(List<String> code) {
        var words = List.of(String.join("\n", code).split("\\W+"));
        var result = new ArrayList<String>();
        for (var line : lines) {
            var imported = IMPORT.matcher(line);
            if (imported.matches() && words.contains(imported.group(1))) {
                result.add(line);
            }
        }
        if (!result.isEmpty()) {
            result.add("");
        }
        result.addAll(code);
        return result;
    }

    List<String> region(String name) {
        return trimmed(lines.subList(index("region " + name) + 1, index("endregion " + name)));
    }

    /** Returns the file without the given region. */
    String without(String name) {
        var rest = new ArrayList<>(lines.subList(0, index("region " + name)));
        rest.addAll(lines.subList(index("endregion " + name) + 1, lines.size()));
        return String.join("\n", rest) + "\n";
    }

    String text() {
        return String.join("\n", lines) + "\n";
    }

    private int index(String wanted) {
        for (int i = 0; i < lines.size(); i++) {
            if (commentText(lines.get(i)).equals(wanted)) {
                return i;
            }
        }
        throw new AssertionError(path + " has no line '// " + wanted + "'");
    }

    private static List<String> trimmed(List<String> region) {
        var code = withoutMarks(region);
        int margin = code.stream()
                .filter(line -> !line.isBlank())
                .mapToInt(line -> line.length() - line.stripLeading().length())
                .min()
                .orElse(0);
        return code.stream()
                .map(line -> line.isBlank() ? "" : line.substring(margin))
                .toList();
    }

    private static List<String> withoutMarks(List<String> lines) {
        return lines.stream().filter(line -> !isMark(line)).toList();
    }

    private static boolean isMark(String line) {
        return commentText(line).startsWith("region ") || commentText(line).startsWith("endregion ");
    }

    /** Returns the text of a comment line, or an empty string if the line is code. */
    private static String commentText(String line) {
        var text = line.strip().replaceFirst("^<!-- (.*) -->$", "// $1");
        return text.startsWith("// ") || text.startsWith("-- ")
                ? text.substring(3)
                : text.startsWith("# ") ? text.substring(2) : "";
    }
}
