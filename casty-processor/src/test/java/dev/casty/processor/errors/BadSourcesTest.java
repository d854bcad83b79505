package dev.casty.processor.errors;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.processor.errors.UserCode.CompilerMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each file under {@code bad/} lists its expected errors in its first lines, and must produce no others: {@code //
 * expect: code | part of the source line | part of the message | another part}. The code {@code javac} stands for the
 * compiler's own errors, and {@code // expect: nothing} for no error. A {@code // casty.schema:} comment adds a line to
 * the schema file.
 */
class BadSourcesTest {
    private static final String EXPECT = "// expect: ";
    private static final String JAVAC_CODE = "javac";
    private static final String SCHEMA = "// casty.schema: ";

    @TempDir
    Path folder;

    static Stream<Path> bad() throws IOException {
        return Files.list(Path.of("src/test/resources/bad")).sorted();
    }

    @ParameterizedTest
    @MethodSource("bad")
    void oneMistakeIsOneError(Path file) throws IOException {
        var source = Files.readString(file);
        assertAsExpected(source, UserCode.errors(code(source).javac(folder)));
    }

    private static UserCode code(String source) {
        var code = new UserCode(List.of(source));
        var schema = source.lines()
                .filter(line -> line.startsWith(SCHEMA))
                .map(line -> line.substring(SCHEMA.length()) + "\n")
                .collect(joining());
        return schema.isEmpty() ? code : code.withSchema(schema);
    }

    /** Uses one compilation and ignores positions, because ECJ has none for annotation values. */
    @Test
    @Slow
    void eclipsesCompilerReportsTheSameCodes() throws IOException {
        var sources = new ArrayList<String>();
        var codes = new ArrayList<String>();
        for (var file : bad().toList()) {
            var source = Files.readString(file);
            var expected = expected(source).stream().map(each -> each.get(0)).toList();
            if (code(source).schema().isPresent()) {
                assertThat(code(source).ecj(folder.resolve(file.getFileName())))
                        .extracting(CompilerMessage::code)
                        .containsExactlyInAnyOrderElementsOf(expected);
            } else if (!expected.contains(JAVAC_CODE)) {
                sources.add(source);
                codes.addAll(expected);
            }
        }
        assertThat(new UserCode(sources).ecj(folder))
                .extracting(CompilerMessage::code)
                .filteredOn(code -> !code.isEmpty())
                .containsExactlyInAnyOrderElementsOf(codes);
    }

    private static void assertAsExpected(String source, List<CompilerMessage> diagnostics) {
        var expected = expected(source);
        assertThat(diagnostics).as(UserCode.format(diagnostics)).hasSameSizeAs(expected);
        for (int i = 0; i < expected.size(); i++) {
            var words = expected.get(i);
            var diagnostic = diagnostics.get(i);
            assertThat(diagnostic.code())
                    .as(diagnostic.toString())
                    .isEqualTo(words.get(0).replace(JAVAC_CODE, ""));
            assertThat(diagnostic.line()).as(diagnostic.toString()).contains(words.get(1));
            assertThat(diagnostic.message()).contains(words.subList(2, words.size()));
            assertThat(diagnostic.message()).matches("\\p{ASCII}*");
        }
    }

    private static List<List<String>> expected(String source) {
        return source.lines()
                .filter(line -> line.startsWith(EXPECT))
                .map(line -> List.of(line.substring(EXPECT.length()).split(" \\| ")))
                .filter(each -> !each.equals(List.of("nothing")))
                .toList();
    }
}
