package dev.casty.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the Spring archetype and the tutorial's page add up to the tutorial's project. {@code TutorialTest},
 * in the Spring starter, runs that project.
 */
class TutorialPageTest {
    private static final Path PROJECT = Source.ROOT.resolve("docs/tutorial");

    @Test
    void theProjectKeepsEveryLineOfTheArchetype() throws IOException {
        var generated = Archetype.SPRING.generate("wallets");
        generated.remove("README.md");

        for (var file : generated.entrySet()) {
            var text = file.getValue().replace("@project.version@", firstElement("version", starterPom()));
            assertThat(Source.snippet("docs/tutorial/" + file.getKey()))
                    .as(file.getKey())
                    .containsSubsequence(text.lines().toList());
        }
    }

    @Test
    void thePageShowsEveryLineThatTheArchetypeLacks() throws IOException {
        var generated = Archetype.SPRING.generate("wallets");
        var page = Page.read(Source.ROOT.resolve("docs/guide/tutorial.md"));

        try (var files = Files.walk(PROJECT.resolve("src"))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                var path = PROJECT.relativize(file).toString().replace('\\', '/');
                var shown = page.blocks().stream()
                        .filter(block -> block.marker().contains("docs/tutorial/" + path))
                        .flatMap(block -> page.text(block).stream());
                var known = Stream.concat(generated.getOrDefault(path, "").lines(), shown);
                assertThat(Source.snippet("docs/tutorial/" + path).stream().map(String::strip))
                        .as(path)
                        .isSubsetOf(known.map(String::strip).toList());
            }
        }
    }

    @Test
    void thePomUsesTheVersionsThatTheStarterIsTestedWith() throws IOException {
        var starter = starterPom();

        assertThat(Files.readString(PROJECT.resolve("pom.xml")))
                .contains(
                        "<casty.version>" + firstElement("version", starter) + "<",
                        "<version>" + firstElement("spring-boot.version", starter) + "<");
    }

    private static String starterPom() throws IOException {
        return Files.readString(Source.ROOT.resolve("casty-spring-boot-starter/pom.xml"));
    }

    private static String firstElement(String name, String xml) {
        return Pattern.compile("<" + name + ">([^<]+)")
                .matcher(xml)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
