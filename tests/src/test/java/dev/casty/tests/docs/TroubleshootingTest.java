package dev.casty.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Holds the troubleshooting page to the code. The page quotes a few words of each message, so the rest of a message can
 * be reworded or wrapped freely.
 */
@Slow
class TroubleshootingTest {
    private static final Path PAGE = Source.ROOT.resolve("docs/reference/troubleshooting.md");

    /** These modules report to a compiler or a test, rather than to an operator. */
    private static final Set<String> BUILD_TOOLS = Set.of("casty-processor", "casty-lint", "casty-testkit");

    private static final String LITERAL = "\"(?:[^\"\\\\\\n]++|\\\\.)*+\"";
    private static final Pattern WARNING =
            Pattern.compile("(?:\\bwarn|(?:LOG|log|\\))\\s*\\.error)\\((?:" + LITERAL + "|[^\";{]++)*+;");
    private static final Pattern SENTENCE = Pattern.compile("\"[^\"]*?(?:[a-z']+ ){4}");
    private static final Pattern QUOTE = Pattern.compile("`([^`]+)`");
    private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+\\s*\"");

    private static List<String> sources = List.of();

    /** The fragments of each quoted message. */
    private static List<List<String>> quotes = List.of();

    @BeforeAll
    static void read() throws IOException {
        var page = Files.readString(PAGE);
        quotes = page.substring(page.indexOf("| Message |"))
                .lines()
                .filter(line -> line.startsWith("| "))
                .flatMap(line -> QUOTE.matcher(line.split("\\|", -1)[1]).results())
                .map(quote -> Stream.of(quote.group(1).split("\\.\\.\\."))
                        .map(String::strip)
                        .toList())
                .toList();
        sources = new ArrayList<>();
        try (var modules = Files.newDirectoryStream(Source.ROOT, "casty-*")) {
            for (var module : modules) {
                var main = module.resolve("src/main/java");
                if (Files.isDirectory(main)
                        && !BUILD_TOOLS.contains(module.getFileName().toString())) {
                    readSources(main);
                }
            }
        }
    }

    /** Offline tools print their warnings for the user who runs them. */
    private static void readSources(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            for (var file : files.filter(each ->
                            each.toString().endsWith(".java") && !each.endsWith("offline/" + each.getFileName()))
                    .toList()) {
                sources.add(CONCATENATION.matcher(Files.readString(file)).replaceAll(""));
            }
        }
    }

    @Test
    void everyWarningIsListed() {
        var warnings = sources.stream()
                .filter(each -> each.contains("warn(") || each.contains(".error("))
                .flatMap(each -> WARNING.matcher(each).results())
                .map(MatchResult::group)
                .filter(SENTENCE.asPredicate())
                .toList();

        assertThat(warnings).hasSizeGreaterThan(50);
        assertThat(warnings.stream()
                        .filter(warning -> quotes.stream()
                                .noneMatch(quote -> quote.stream().allMatch(warning::contains))))
                .as("warnings that need a row in %s", PAGE)
                .isEmpty();
    }

    /** Fragments are searched separately, because a message may be assembled in several classes. */
    @Test
    void everyQuoteOccursInTheCode() {
        assertThat(quotes.stream()
                        .flatMap(List::stream)
                        .filter(fragment -> sources.stream().noneMatch(each -> each.contains(fragment))))
                .as("outdated quotes in %s", PAGE)
                .isEmpty();
    }
}
