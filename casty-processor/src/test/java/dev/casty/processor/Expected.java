package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The golden files in {@code expected}. With {@code -Dcasty.rewrite=true} they are updated instead of compared. */
final class Expected {
    private static final Path FOLDER = Path.of("src/test/resources/expected");

    private Expected() {}

    static void check(String name, String actual) throws IOException {
        var file = FOLDER.resolve(name);
        if (Boolean.getBoolean("casty.rewrite")) {
            Files.writeString(file, actual);
        }
        assertThat(file)
                .as("%s; if the change is intended, run with -Dcasty.rewrite=true", name)
                .hasContent(actual);
    }
}
