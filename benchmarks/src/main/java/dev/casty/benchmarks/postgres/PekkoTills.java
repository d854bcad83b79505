package dev.casty.benchmarks.postgres;

import dev.casty.benchmarks.pekko.Actors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;

/** A set of Pekko Persistence actors whose journal is in PostgreSQL, through the JDBC plugin. */
final class PekkoTills implements AutoCloseable {
    /** The plugin's own schema scripts, unmodified. */
    private static final List<String> SCRIPTS =
            List.of("/schema/postgres/postgres-drop-schema.sql", "/schema/postgres/postgres-create-schema.sql");

    /** The plugin's default pool size. */
    static final int DEFAULT_CONNECTIONS = 20;
    /** A driver parameter that writes a batch of rows with one statement, as the other peers do. */
    static final String BATCHED_INSERTS = "&reWriteBatchedInserts=true";

    private final Actors actors;
    private final ActorRef<PekkoTill.Take>[] tills;

    /**
     * Creates the actors.
     *
     * @param name a prefix for persistence IDs, which must be unique in the database
     */
    @SuppressWarnings({"unchecked", "rawtypes"})
    PekkoTills(String name, String url, int connections, int count) {
        actors = new Actors(settings(url, connections));
        tills = IntStream.range(0, count)
                .mapToObj(each -> actors.spawn("till-" + each, new PekkoTill(name + "-" + each)))
                .toArray(ActorRef[]::new);
    }

    /**
     * Uses long timeouts to tolerate a busy machine. Events need no serializer, because Pekko has one for their class.
     */
    private static String settings(String url, int connections) {
        return """
            pekko.loglevel = WARNING
            pekko.persistence {
              journal.plugin = jdbc-journal
              journal-plugin-fallback {
                circuit-breaker.call-timeout = 1m
                recovery-event-timeout = 1m
              }
            }
            jdbc-journal.slick {
              profile = "slick.jdbc.PostgresProfile$"
              db {
                driver = org.postgresql.Driver
                url = "%1$s"
                numThreads = %2$d
                maxConnections = %2$d
                minConnections = %2$d
              }
            }
            """.formatted(url, connections);
    }

    /** Creates the plugin's tables, dropping any that exist. */
    static void createTables(String url) throws SQLException {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            for (var script : SCRIPTS) {
                for (var each : read(script).split(";", -1)) {
                    statement.execute(each);
                }
            }
        }
    }

    private static String read(String script) {
        try (var found = PekkoTills.class.getResourceAsStream(script)) {
            return new String(Objects.requireNonNull(found, script).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Asks the actors round-robin. */
    CompletableFuture<Long> take(long number) {
        return actors.ask(tills[(int) (number % tills.length)], replyTo -> new PekkoTill.Take(1, replyTo));
    }

    @Override
    public void close() {
        actors.close();
    }
}
