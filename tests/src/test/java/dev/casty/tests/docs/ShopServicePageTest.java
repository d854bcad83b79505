package dev.casty.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the standalone POM that the Spring Boot page links to. */
class ShopServicePageTest {
    private static final Path SHOP = Source.ROOT.resolve("samples/shop-service");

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
