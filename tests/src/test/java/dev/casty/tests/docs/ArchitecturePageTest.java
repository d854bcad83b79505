package dev.casty.tests.docs;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks that the architecture page names only what exists. Each module's {@code ArchitectureTest} checks the dependencies that it describes. */
class ArchitecturePageTest {
    private static final Pattern CLASS = Pattern.compile("`([A-Z][a-z]\\w*)`");
    private static final Pattern PACKAGE = Pattern.compile("`((?:runtime|cluster|processor|postgres|lint)\\.[a-z.]+)`");
    private static final Pattern MODULE_ARROW =
            Pattern.compile("(?m)^    (\\w+)(?:\\[.*])? --> (runtime|cluster|postgres)\\b");

    /** The records of {@code Ending}, which have no files. */
    private static final List<String> NESTED = List.of("Returned", "Refused", "Unhandled", "Failed");

    private static String page;
    private static List<Path> sources;

    @BeforeAll
    static void read() throws IOException {
        page = Files.readString(Source.ROOT.resolve("docs/architecture.md"));
        try (var files = Files.walk(Source.ROOT)) {
            sources = files.filter(each -> each.toString().endsWith(".java")).toList();
        }
    }

    private static List<String> namesOf(Pattern pattern) {
        return pattern.matcher(page).results().map(each -> each.group(1)).toList();
    }

    @Test
    void everyClassAndTestExists() {
        var files = sources.stream().map(each -> each.getFileName().toString()).collect(toSet());

        assertThat(namesOf(CLASS))
                .isNotEmpty()
                .filteredOn(each -> !NESTED.contains(each) && !files.contains(each + ".java"))
                .isEmpty();
    }

    @Test
    void everyPackageExists() {
        var folders = sources.stream().map(Path::getParent).collect(toSet());

        assertThat(namesOf(PACKAGE))
                .isNotEmpty()
                .filteredOn(name ->
                        folders.stream().noneMatch(each -> each.endsWith("dev/casty/" + name.replace('.', '/'))))
                .isEmpty();
    }

    @Test
    void everyArrowBetweenModulesIsADependency() throws IOException {
        var arrows = MODULE_ARROW.matcher(page).results().toList();

        assertThat(arrows).isNotEmpty();
        for (var arrow : arrows) {
            var module = arrow.group(1).equals("tool") ? "journal" : arrow.group(1);
            assertThat(Files.readString(Source.ROOT.resolve("casty-" + module + "/pom.xml")))
                    .contains("<artifactId>casty-" + arrow.group(2) + "</artifactId>");
        }
    }
}
