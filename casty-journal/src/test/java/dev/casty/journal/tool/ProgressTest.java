package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.tool.console.Progress;
import dev.casty.journal.tool.location.DirectoryLocation;
import dev.casty.journal.tool.state.StoredActors;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command reports how far it is. */
class ProgressTest {
    @Test
    void aStepIsReportedUntilItEnds(@TempDir Path directory) throws IOException {
        var printed = new ByteArrayOutputStream();
        var progress = new Progress(new PrintStream(printed, true, StandardCharsets.UTF_8));
        var location = new DirectoryLocation(directory, List.of(), progress);
        Shop.fill(directory);

        try (var view = location.inspect()) {
            new StoredActors(view, location).forEach(_ -> progress.report());
        }
        progress.report();

        assertThat(printed.toString(StandardCharsets.UTF_8).lines()).hasSize(4).endsWith("decoding: 3 of 4 actors");
    }
}
