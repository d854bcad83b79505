package dev.casty.tests.deployments;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.journal.FileJournal;
import dev.casty.tests.readmodels.Application;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnreadableValueTest {
    private static final String TILL = """
        @Actor @Durable @Keyed("till")
        final class Till {
            record Coin(%s) {}
            record Fill(String kind) {}
            Set<Coin> coins = new HashSet<>();
            Till(String id) {}
            @On void on(Fill fill) { %s }
        }
        """;
    private static final String FILL = """
        coins = new HashSet<>(fill.kind().equals("large")
                ? Set.of(new Coin(1L << 40, null))
                : Set.of(new Coin(1, "EUR"), new Coin(1, "USD")));
        """;
    private static final String COMMANDS = """
        case "fill" -> { TillRef.of(system, words[1]).ask(new Till.Fill(words[1])); yield ""; }
        """;

    @TempDir
    Path folder;

    @Test
    void aReleaseThatCannotReadAValueNamesTheChangedComponents() throws IOException {
        try (var earlier = Application.compile(folder, TILL.formatted("int cents", ""), COMMANDS);
                var later =
                        Application.compile(folder, TILL.formatted("long cents, String currency", FILL), COMMANDS)) {
            run(later, "fill large");
            run(later, "fill twins");

            assertThatThrownBy(() -> run(earlier, "fill large")).hasStackTraceContaining("[cents, currency]");
            assertThatThrownBy(() -> run(earlier, "fill twins")).hasStackTraceContaining("[cents, currency]");
        }
    }

    private void run(Application release, String command) {
        var journal = FileJournal.at(folder.resolve("journal"));
        try (var system =
                release.as(() -> ActorSystem.builder().journal(journal).build())) {
            release.run(system, command);
        }
    }
}
