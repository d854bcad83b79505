package dev.casty.tests.guarantees;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.tests.guarantees.program.Notation;
import dev.casty.tests.guarantees.program.RetryLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the programs in the test resources, each with its own retry limit and without one. They are stored
 * as text, because a seed changes its meaning with the generator.
 */
@Slow
@Isolated("redirects Casty's log")
class StoredProgramsTest {
    private static final Path RESOURCES = Path.of("src/test/resources/regressions");

    /** A race that one seed hits is missed as soon as the timing changes, so a program may ask for several. */
    private static final Pattern SCHEDULES = Pattern.compile("# schedules: (\\d+)");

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
        var text = Files.readString(RESOURCES.resolve(name + ".txt"));
        var program = Notation.parse(text);
        var schedules = SCHEDULES.matcher(text);

        for (int left = schedules.find() ? Integer.parseInt(schedules.group(1)) : 1; left > 0; left--) {
            for (var limit : EnumSet.of(program.retryLimit(), RetryLimit.NONE)) {
                assertThat(Checker.violations(program.withRetryLimit(limit)))
                        .as("the violations with the limit %s and the seed %d", limit, program.seed())
                        .isEmpty();
            }
            program = program.withSeed(program.seed() + 2); // the stored numbers of schedules assume this step
        }
    }
}
