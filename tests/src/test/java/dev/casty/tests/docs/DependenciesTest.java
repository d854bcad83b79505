package dev.casty.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks that the dependencies page lists exactly the libraries in the POMs. */
class DependenciesTest {
    private static final Path PAGE = Source.ROOT.resolve("docs/decisions/dependencies.md");
    /** Matches a dependency or an annotation processor path, which both start with a group and an artifact. */
    private static final Pattern LIBRARY =
            Pattern.compile("<(?:dependency|path)>\\s*<groupId>([^<]+)</groupId>\\s*<artifactId>([^<]+)</artifactId>");

    private static final Pattern MANAGED = Pattern.compile("(?s)<dependencyManagement>.*?</dependencyManagement>");
    private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| (`[^|]+) \\|");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    @Test
    void thePageListsExactlyTheLibrariesOfThePoms() throws IOException {
        var named = FIRST_CELL
                .matcher(Files.readString(PAGE))
                .results()
                .flatMap(cell -> CODE.matcher(cell.group(1)).results())
                .map(name -> name.group(1))
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(named)
                .as("the first column of %s; a library of a pom.xml gets a line there, one that is gone loses it", PAGE)
                .isEqualTo(libraries());
    }

    private static TreeSet<String> libraries() throws IOException {
        var libraries = new TreeSet<String>();
        try (var files = Files.find(
                Source.ROOT,
                3,
                (file, attributes) -> file.getFileName().toString().equals("pom.xml"))) {
            for (var pom : files.toList()) {
                var text = MANAGED.matcher(Files.readString(pom)).replaceAll("");
                LIBRARY.matcher(text)
                        .results()
                        .filter(library -> !library.group(1).startsWith("dev.casty"))
                        .forEach(library -> libraries.add(library.group(2)));
            }
        }
        return libraries;
    }
}
