package dev.casty.tests.guarantees;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.tests.fixtures.Defaults;
import dev.casty.tests.guarantees.program.Notation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the programs in the test resources, each with its own version of the defaults and with the newest. They are
 * stored as text, because a seed changes its meaning with the generator.
 */
@Slow
@Isolated("redirects Casty's log")
class StoredProgramsTest {
    private static final Path RESOURCES = Path.of("src/test/resources/regressions");

    /** Returns those whose names start with {@code -Dcasty.program}. */
    static List<String> regressions() throws IOException {
        var prefix = System.getProperty("casty.program", "");
        try (var files = Files.list(RESOURCES)) {
            return files.map(each -> each.getFileName().toString().replace(".txt", ""))
                    .filter(each -> each.startsWith(prefix))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("regressions")
    void aProgramThatOnceFailedKeepsTheGuarantees(String name) throws IOException {
        var program = Notation.parse(Files.readString(RESOURCES.resolve(name + ".txt")));

        for (var defaults : EnumSet.of(program.defaults(), Defaults.NEWEST)) {
            assertThat(Checker.violations(program.withDefaults(defaults)))
                    .as("the violations with %s", defaults)
                    .isEmpty();
        }
    }
}
