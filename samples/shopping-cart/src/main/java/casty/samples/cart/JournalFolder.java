package casty.samples.cart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.FileUtils;

/** Creates temporary journal directories. */
final class JournalFolder {
    private static final int ATTEMPTS = 100;

    private JournalFolder() {}

    /** Creates a directory that is deleted when the JVM exits, including on Ctrl-C. */
    static Path temporary() throws IOException {
        var folder = Files.createTempDirectory("shopping-cart");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder)));
        return folder;
    }

    private static void delete(Path folder) {
        // After Ctrl-C the carts are still running, so the journal may create a file during the deletion.
        for (int i = 0; i < ATTEMPTS && Files.exists(folder); i++) {
            FileUtils.deleteQuietly(folder.toFile());
        }
    }
}
