package dev.casty.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.lint.Code.CompilerMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * In the files of {@code src/test/resources}, each line that must get a warning ends with a comment that has its code.
 * The code may be followed by quoted fragments that the warning must contain.
 */
class ChecksTest {
    private static final String CODE = "// CASTY-";
    private static final Pattern FRAGMENT = Pattern.compile("\"([^\"]+)\"");

    private static List<CompilerMessage> messages = List.of();

    static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources"))) {
            return files.sorted().toList();
        }
    }

    @BeforeAll
    static void compileAllFiles(@TempDir Path folder) throws IOException {
        var sources = new ArrayList<String>();
        for (var file : files()) {
            sources.add(Files.readString(file));
        }
        messages = new Code(sources).compile(folder);
        assertThat(messages)
                .filteredOn(each -> !each.text().startsWith("[CASTY-06"))
                .allMatch(each -> each.text().contains("there is no casty.schema"));
    }

    @ParameterizedTest
    @MethodSource("files")
    void warningsAreWhereTheyAreExpectedAndNowhereElse(Path file) throws IOException {
        var lines = Files.readAllLines(file);
        var expected = IntStream.range(0, lines.size())
                .filter(each -> lines.get(each).contains(CODE))
                .mapToObj(each -> each + 1 + " " + lines.get(each).replaceAll(".*// (CASTY-\\d+).*", "$1"))
                .toList();
        assertThat(messages.stream().filter(each -> file.endsWith(each.file())))
                .extracting(each -> each.line() + " " + each.text().replaceAll("(?s)^\\[(CASTY-\\d+)].*", "$1"))
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @ParameterizedTest
    @MethodSource("files")
    void warningsContainTheQuotedFragments(Path file) throws IOException {
        var lines = Files.readAllLines(file);
        assertThat(messages).filteredOn(each -> file.endsWith(each.file())).allSatisfy(each -> {
            var comment = lines.get((int) each.line() - 1).replaceFirst(".*?(" + CODE + "|$)", "");
            FRAGMENT.matcher(comment)
                    .results()
                    .forEach(fragment -> assertThat(each.text()).contains(fragment.group(1)));
        });
    }
}
