package dev.casty.tests.docs;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The parts of the check before a release select the scenarios by name, so they would silently omit a new package. */
class ReleaseCheckTest {
    private static final Path SCENARIOS = Source.ROOT.resolve("tests/scenarios/src/test/java/dev/casty/tests");

    @Test
    void everyScenarioBelongsToAPart() throws IOException {
        var selections = Files.readAllLines(Source.ROOT.resolve(".ci/before-release")).stream()
                .filter(each -> !each.startsWith("#") && each.contains("scenarios"))
                .map(each -> each.substring(each.indexOf("scenarios")))
                .collect(joining("\n"));

        assertThat(scenarios())
                .isNotEmpty()
                .filteredOn(each -> !isSelected(each, selections))
                .as("tests that no part of .ci/before-release runs")
                .isEmpty();
    }

    private static List<Path> scenarios() throws IOException {
        try (var files = Files.walk(SCENARIOS)) {
            return files.filter(each -> each.toString().endsWith("Test.java"))
                    .map(SCENARIOS::relativize)
                    .toList();
        }
    }

    /** A part names either the test's package below {@code dev.casty.tests}, or its class. */
    private static boolean isSelected(Path test, String selections) {
        var className = test.getFileName().toString().replace(".java", "");
        return Pattern.compile("[ /]" + test.getName(0) + "[ /;]|[=']" + className + "\\b")
                .matcher(selections)
                .find();
    }
}
