package dev.casty.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the Spring Boot shop can be built in an empty folder from its page alone. */
class ShopServicePageTest {
    private static final Path SHOP = Source.ROOT.resolve("samples/shop-service");

    @Test
    void thePageShowsEveryFileExceptTheOptionalFrontEnd() throws IOException {
        var page = Files.readString(Source.ROOT.resolve("docs/guide/spring-boot.md"));

        try (var sources = Files.walk(SHOP.resolve("src"))) {
            var files = Stream.concat(Stream.of(SHOP.resolve("alone/pom.xml")), sources.filter(Files::isRegularFile));
            assertThat(files.filter(file -> !file.endsWith("index.html")))
                    .allSatisfy(each ->
                            assertThat(page).contains("<!-- snippet: " + Source.ROOT.relativize(each) + " -->"));
        }
    }

    @Test
    void thePomUsesTheVersionsOfTheCheckout() throws IOException {
        var alone = Files.readString(SHOP.resolve("alone/pom.xml"));
        var sample = Files.readString(SHOP.resolve("pom.xml"));

        assertThat(alone)
                .contains(
                        "<casty.version>" + first("<version>([^<]+)", sample) + "<",
                        "<version>" + first("<spring-boot.version>([^<]+)", sample) + "<");
    }

    private static String first(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
