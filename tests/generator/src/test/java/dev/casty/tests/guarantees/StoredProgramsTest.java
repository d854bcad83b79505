package dev.casty.tests.guarantees;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.tests.fixtures.ExpectedFailure;
import dev.casty.tests.guarantees.oracle.Kind;
import dev.casty.tests.guarantees.oracle.Violation;
import dev.casty.tests.guarantees.program.Notation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the programs in the test resources. They are stored as text, because a seed changes its meaning with the
 * generator.
 */
@Slow
@Isolated("redirects Casty's log")
class StoredProgramsTest {
    private static final Path RESOURCES = Path.of("src/test/resources");

    /** Returns those whose names start with {@code -Dcasty.program}. */
    static List<String> regressions() throws IOException {
        var prefix = System.getProperty("casty.program", "");
        return namesIn("regressions").stream()
                .filter(each -> each.startsWith(prefix))
                .toList();
    }

    static List<String> expectedFailures() throws IOException {
        return namesIn("expected-failures");
    }

    @ParameterizedTest
    @MethodSource("regressions")
    void aProgramThatOnceFailedKeepsTheGuarantees(String name) throws IOException {
        assertThat(violations("regressions", name)).isEmpty();
    }

    /** Once its fault is fixed, a program moves to the regressions. */
    @ParameterizedTest
    @MethodSource("expectedFailures")
    void anExpectedFailureStillOccurs(String name) throws IOException {
        ExpectedFailure.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'))
                .confirm(violations("expected-failures", name).stream()
                        .filter(each -> each.kind() != Kind.RUN_FAILED)
                        .toList());
    }

    private static List<String> namesIn(String folder) throws IOException {
        try (var files = Files.list(RESOURCES.resolve(folder))) {
            return files.map(each -> each.getFileName().toString().replace(".txt", ""))
                    .sorted()
                    .toList();
        }
    }

    private static List<Violation> violations(String folder, String name) throws IOException {
        return Checker.violations(
                Notation.parse(Files.readString(RESOURCES.resolve(folder).resolve(name + ".txt"))));
    }
}
