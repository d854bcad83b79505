package dev.casty.tests.editors;

import static java.util.stream.Collectors.toCollection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The files that Casty has generated for one module, in a form that doesn't depend on the build. A build may put a codec
 * into a dispatch class or share it, so a dispatch class is reduced to the names and strings in it and in the shared
 * codecs that it uses. All other files must be equal.
 *
 * @param files the lines of each file, by its relative path
 */
record GeneratedCode(Map<String, List<String>> files) {
    private static final Pattern SHARED_CODEC = Pattern.compile("\\w+_Codec\\b");

    private static final String STRING = "\"(?:\\\\.|[^\"\\\\])*+\"";

    /** Strings and arguments with their order, the names in the generated application, and the members of its actors. */
    private static final Pattern WORD = Pattern.compile(STRING + "(?:(?:, | -> )" + STRING + ")*"
            + "|(?<=\\d)\\([^()]*part[^()]*\\)|\\{row\\..*}"
            + "|\\b[A-Z]?[a-z]+\\d+(?:Ref)?\\b|\\b(?:actor|receiver)\\.\\w+|keepsSensitive");

    /** Only a build that can compile some files alone has these. */
    private static final Pattern FOR_THE_BUILD = Pattern.compile(".*(\\$\\$\\w+|Pending|_Reference|_Codec)\\.java");

    static GeneratedCode of(Outcome outcome) throws IOException {
        var files = new TreeMap<String, List<String>>();
        for (var file : Workspace.filesIn(outcome.generated())) {
            var path = outcome.generated().relativize(file).toString();
            if (!FOR_THE_BUILD.matcher(path).matches()) {
                var lines = new ArrayList<>(path.endsWith("Dispatch.java") ? words(file) : Files.readAllLines(file));
                lines.add("has a class file: "
                        + Files.exists(outcome.classes().resolve(path.replace(".java", ".class"))));
                files.put(path, lines);
            }
        }
        for (var file : Workspace.filesIn(outcome.classes().resolve("META-INF"))) {
            // Eclipse sorts the constants of an enum that it reads from a class file.
            var lines = Files.readAllLines(file).stream().sorted().toList();
            files.put(outcome.classes().relativize(file).toString(), lines);
        }
        return new GeneratedCode(files);
    }

    private static Set<String> words(Path dispatch) throws IOException {
        var words = new TreeSet<String>();
        var reached = new ArrayList<>(List.of(dispatch));
        for (int at = 0; at < reached.size(); at++) {
            var text = Files.readString(reached.get(at));
            WORD.matcher(text).results().forEach(each -> words.add(each.group()));
            SHARED_CODEC
                    .matcher(text)
                    .results()
                    .map(each -> dispatch.resolveSibling(each.group() + ".java"))
                    .filter(each -> !reached.contains(each))
                    .forEach(reached::add);
        }
        return words;
    }

    /** Describes how the files differ from those of a clean build. */
    List<String> differencesFrom(GeneratedCode clean) {
        var differences = new ArrayList<String>();
        clean.files.forEach((path, expected) -> {
            var actual = files.get(path);
            if (actual == null) {
                differences.add(path + " is missing");
            } else if (!actual.equals(expected)) {
                differences.add(path + " lacks " + without(expected, actual) + " and has " + without(actual, expected));
            }
        });
        files.keySet().stream()
                .filter(each -> !clean.files.containsKey(each))
                .forEach(each -> differences.add(each + " is left over"));
        return differences;
    }

    private static Set<String> without(List<String> lines, List<String> others) {
        return lines.stream().filter(each -> !others.contains(each)).collect(toCollection(TreeSet::new));
    }
}
