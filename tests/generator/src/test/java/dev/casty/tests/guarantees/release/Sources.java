package dev.casty.tests.guarantees.release;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The source files of the actors, which are edited with regular expressions. */
final class Sources {
    /** Matches the arguments of a call, with up to two levels of parentheses in them. */
    static final String ARGUMENTS = "(?:[^()]|\\((?:[^()]|\\([^()]*\\))*\\))*";

    /** The texts, by the name that the class has in the first release. */
    private final Map<String, String> texts = new TreeMap<>();

    /** Reads the first release. */
    Sources() throws IOException {
        var folder = ReleaseLoader.testClasses()
                .resolve("../../src/test/java")
                .resolve(ReleaseLoader.PACKAGE.replace('.', '/'));
        try (var files = Files.newDirectoryStream(folder, "[A-Z]*.java")) {
            for (var file : files) {
                texts.put(file.getFileName().toString().replace(".java", ""), Files.readString(file));
            }
        }
        replaceEverywhere("(?m)^package .*;", "$0 import dev.casty.annotation.*;");
    }

    /** Replaces all matches in one file, which must have at least one. */
    void replace(String file, String regex, String replacement) {
        texts.put(file, require(file, regex).replaceAll(replacement));
    }

    /** Like {@link #replace(String, String, String)}, with a literal replacement for each match. */
    void replace(String file, String regex, Function<MatchResult, String> replacement) {
        texts.put(file, require(file, regex).replaceAll(each -> Matcher.quoteReplacement(replacement.apply(each))));
    }

    /** Returns all matches in one file, which must have at least one. */
    List<MatchResult> find(String file, String regex) {
        return require(file, regex).reset().results().toList();
    }

    private Matcher require(String file, String regex) {
        var matcher = Pattern.compile(regex).matcher(texts.get(file));
        if (!matcher.find()) {
            throw new IllegalStateException(file + ".java must contain " + regex + ", or its change must be updated");
        }
        return matcher;
    }

    void replaceEverywhere(String regex, String replacement) {
        texts.replaceAll((file, text) -> text.replaceAll(regex, replacement));
    }

    /** Returns the texts by file name. */
    Map<String, String> files() {
        var files = new TreeMap<String, String>();
        texts.forEach((name, text) -> files.put(name + ".java", text));
        return files;
    }
}
