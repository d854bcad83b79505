package dev.casty.processor.errors;

import dev.casty.processor.report.Code;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A page of {@code docs/errors}, with its failing example, the resulting message and the fixed example. */
record ErrorPage(Path file, String text) {
    private static final Path FOLDER = Path.of("..", "docs", "errors");
    private static final Pattern SECTION =
            Pattern.compile("^## (\\w+)\\n(.*?)(?=^## |\\z)", Pattern.MULTILINE | Pattern.DOTALL);
    private static final Pattern SOURCE = Pattern.compile("```java\\n(.*?)```", Pattern.DOTALL);
    private static final Pattern SCHEMA = Pattern.compile("```schema\\n(.*?)```", Pattern.DOTALL);
    private static final Pattern MESSAGE = Pattern.compile("```text\\n(.*?)```", Pattern.DOTALL);

    static ErrorPage of(Code code) {
        return read(FOLDER.resolve(code + ".md"));
    }

    /** Returns the names of all pages, such as {@code CASTY-0101}, except those of casty-lint. */
    static List<String> names() {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.map(each -> each.getFileName().toString())
                    .filter(each -> each.startsWith("CASTY-") && !each.matches("CASTY-06(0[1-8]|1[0-9]|2[01]).*"))
                    .map(each -> each.replace(".md", ""))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static ErrorPage index() {
        return read(FOLDER.resolve("README.md"));
    }

    private static ErrorPage read(Path file) {
        try {
            return new ErrorPage(file, Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String title() {
        return text.lines().findFirst().orElse("");
    }

    UserCode failing() {
        return code("Failing");
    }

    UserCode fixed() {
        return code("Fixed");
    }

    private UserCode code(String section) {
        var schema = SCHEMA.matcher(section(section))
                .results()
                .map(result -> result.group(1))
                .findFirst();
        var code = new UserCode(SOURCE.matcher(section(section))
                .results()
                .map(result -> result.group(1))
                .toList());
        return schema.map(code::withSchema).orElse(code);
    }

    /** Returns the message that the page shows. */
    String message() {
        return MESSAGE.matcher(section("Message"))
                .results()
                .map(result -> result.group(1).stripTrailing())
                .findFirst()
                .orElse("");
    }

    /** Replaces the message that the page shows. */
    void rewrite(String message) {
        var block = "## Message\n\n```text\n" + message + "\n```\n\n";
        var section = "## Message\n" + section("Message");
        try {
            Files.writeString(file, text.replace(section, block));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String section(String name) {
        Map<String, String> sections = SECTION.matcher(text)
                .results()
                .collect(Collectors.toMap(each -> each.group(1), (MatchResult each) -> each.group(2)));
        return sections.getOrDefault(name, "");
    }
}
