import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The incompatible changes that the next release makes on purpose.
 *
 * @param file the list, whose comment describes its format
 * @param quotes for each break, a quote from the changelog entry that announces it
 */
record IntendedBreaks(Path file, Map<String, String> quotes) {
    private static final String QUOTE = "changelog: ";
    private static final String UNRELEASED = "Unreleased";

    static IntendedBreaks read(Path file) throws IOException {
        var quotes = new LinkedHashMap<String, String>();
        var quote = "";
        for (var line : Files.readAllLines(file)) {
            if (line.startsWith(QUOTE)) {
                quote = line.substring(QUOTE.length()).strip();
            } else if (!line.isBlank() && !line.startsWith("#")) {
                quotes.put(line.strip(), quote);
            }
        }
        return new IntendedBreaks(file, quotes);
    }

    /** Reports the breaks that aren't listed, and the listed ones that don't occur or that the changelog lacks. */
    List<String> problems(Set<String> found, Path changelog) throws IOException {
        var problems = new ArrayList<String>();
        found.stream()
                .filter(each -> !quotes.containsKey(each))
                .forEach(each -> problems.add(each + " breaks programs. Revert it, or list it in " + file));
        var unreleased = unreleasedSection(changelog);
        quotes.forEach((listed, quote) -> {
            if (!found.contains(listed)) {
                problems.add(listed + " does not occur. Remove it from " + file);
            } else if (quote.isEmpty()) {
                problems.add(listed + " must follow a line that begins with \"" + QUOTE + "\" in " + file);
            } else if (!unreleased.contains(quote)) {
                problems.add(
                        listed + " needs an entry with \"" + quote + "\" under " + UNRELEASED + " in " + changelog);
            }
        });
        return problems;
    }

    /** Returns the section as one line, so that a quote may span a line break. */
    private static String unreleasedSection(Path changelog) throws IOException {
        for (var section : Files.readString(changelog).split("(?m)^## ")) {
            if (section.startsWith(UNRELEASED)) {
                return section.replaceAll("\\s+", " ");
            }
        }
        return "";
    }
}
