package casty.samples.cart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Jvm;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the sample as a process, and checks its exit status and temporary files. */
class ProcessTest {
    @TempDir
    Path folder;

    private Path temporary;

    @BeforeEach
    void createTemporaryFolder() throws IOException {
        temporary = Files.createDirectory(folder.resolve("tmp"));
    }

    @Test
    void aMissingFileIsAnError() throws Exception {
        var missing = folder.resolve("missing.csv");
        var process = start(missing);

        assertThat(errors(process)).isEqualTo("There is no file " + missing + System.lineSeparator());
        assertThat(process.waitFor()).isEqualTo(1);
    }

    @Test
    @Slow
    void theTemporaryJournalIsRemovedWhenTheProgramIsInterrupted() throws Exception {
        var lines = new StringBuilder("order,customer,action,article,quantity,price\n");
        for (int i = 0; i < 300_000; i++) {
            lines.append(i).append(",ada,add,tea ").append(i).append(",1,2.50\n");
        }
        var process = start(Files.writeString(folder.resolve("orders.csv"), lines));
        while (process.isAlive() && isEmpty(temporary)) {
            Thread.sleep(10);
        }

        process.destroy();
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(temporary).isEmptyDirectory();
    }

    private static boolean isEmpty(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.findAny().isEmpty();
        }
    }

    private Process start(Path file) throws IOException {
        return Jvm.of(Main.class, "-Djava.io.tmpdir=" + temporary)
                .command(file.toString())
                .start();
    }

    private static String errors(Process process) throws IOException {
        return new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
