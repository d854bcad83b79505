package dev.casty.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.lint.Code.CompilerMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * In the files of {@code src/test/resources}, each line that must get a warning ends with a comment that has its code.
 */
class ChecksTest {
    private static final String CODE = "// CASTY-";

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
        assertThat(messages).allMatch(each -> each.text().startsWith("[CASTY-06"));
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
}
