package dev.casty.tests.readmodels;

import dev.casty.ActorSystem;
import dev.casty.postgres.PostgresJournal;
import dev.casty.testkit.postgres.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Assumptions;

/** A schema of its own for one test. */
public record TestSchema(String url, String name) {
    private static final AtomicInteger COUNT = new AtomicInteger();

    private static final class Shared {
        private static final PostgresServer SERVER = PostgresServer.start();

        static {
            Runtime.getRuntime().addShutdownHook(new Thread(SERVER::close));
        }
    }

    public static void assumeInstalled() {
        Assumptions.assumeTrue(
                "required".equals(System.getProperty("casty.test.postgres")) || PostgresServer.isInstalled(),
                PostgresServer.MISSING);
    }

    public static TestSchema create() {
        assumeInstalled();
        return on(Shared.SERVER);
    }

    public static TestSchema on(PostgresServer server) {
        var schema = new TestSchema(server.url(), "test_" + COUNT.incrementAndGet());
        schema.execute("CREATE SCHEMA " + schema.name);
        return schema;
    }

    public PostgresJournal journal() {
        return PostgresJournal.at(url).schema(name);
    }

    public ActorSystem start() {
        return ActorSystem.builder()
                .askTimeout(Duration.ofSeconds(30))
                .journal(journal())
                .build();
    }

    public Connection connect() throws SQLException {
        var connection = DriverManager.getConnection(url);
        connection.setSchema(name);
        return connection;
    }

    public void execute(String sql) {
        strings(sql);
    }

    /** Returns the first column of a statement's rows. */
    public List<String> strings(String sql) {
        try (var connection = connect();
                var statement = connection.createStatement()) {
            var values = new ArrayList<String>();
            if (statement.execute(sql)) {
                try (var rows = statement.getResultSet()) {
                    while (rows.next()) {
                        values.add(rows.getString(1));
                    }
                }
            }
            return values;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
