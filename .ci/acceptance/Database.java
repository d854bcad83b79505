package acceptance;

import dev.casty.postgres.PostgresJournal;
import dev.casty.testkit.postgres.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/** The journals that {@code acceptance-postgres} puts into its copy of the acceptance application. */
final class Database {
    private static final AtomicInteger SCHEMAS = new AtomicInteger();

    private Database() {}

    /** Starts the server on first use and stops it when the JVM exits. */
    private static final class Server {
        private static final String URL = start();

        private static String start() {
            var server = PostgresServer.start();
            Runtime.getRuntime().addShutdownHook(new Thread(server::close));
            return server.url();
        }
    }

    static PostgresJournal empty() {
        return PostgresJournal.at(Server.URL).schema("empty_" + SCHEMAS.incrementAndGet());
    }

    static PostgresJournal common() {
        return PostgresJournal.at(Server.URL);
    }

    /**
     * Returns the journal that replaces a journal folder. A file in the folder records its URL and schema, so that
     * other processes find the same journal.
     */
    static PostgresJournal at(Path folder) {
        var file = folder.resolve("database");
        try {
            if (!Files.exists(file)) {
                Files.writeString(file, Server.URL + "\nfolder_" + SCHEMAS.incrementAndGet());
            }
            var lines = Files.readAllLines(file);
            return PostgresJournal.at(lines.get(0)).schema(lines.get(1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
